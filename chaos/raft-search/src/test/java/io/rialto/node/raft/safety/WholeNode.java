package io.rialto.node.raft.safety;

import com.google.common.base.Throwables;
import io.rialto.node.Node;
import io.rialto.node.NodeCluster;
import io.rialto.node.directory.DamageRecord;
import io.rialto.node.lifecycle.NodeConfig;
import io.rialto.node.lifecycle.NodeHooks;
import io.rialto.node.lifecycle.StartException;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.ratis.RaftPort;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.repair.Restart;
import io.rialto.node.repair.RestartRepair;
import io.rialto.node.trading.HostedTrading;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JavaUtils;
import org.rocksdb.RocksDB;

/**
 * The production {@link Node}, started from a command line. Each run has its own thread, like a
 * process, so no method here waits for the node.
 */
final class WholeNode extends Host {
  /** Its {@code --id}. */
  final String name;

  /** Where it runs. A move changes it. */
  volatile Address address;

  /** What its {@code --address} says, which a move does not change. */
  Address given;

  /** How it is started: as one of {@code --members}, or with {@code --join}. */
  Role role;

  private final Address first;
  private final WholeCluster cluster;
  private final Set<ExitCode> expectedHalts = ConcurrentHashMap.newKeySet();
  private volatile Run run;

  enum Role {
    LISTED,
    JOINED,
    READ_REPLICA
  }

  static {
    // Otherwise the first node would unpack it onto its modelled disk.
    RocksDB.loadLibrary();
  }

  /**
   * @param id under which its disk is judged; for a stray or a copy it differs from the name
   */
  WholeNode(WholeCluster cluster, String id, String name, Address address, Role role) {
    super(cluster.testbed, id);
    this.cluster = cluster;
    this.name = name;
    this.address = address;
    given = address;
    first = address;
    this.role = role;
  }

  boolean hasMoved() {
    return !address.equals(first);
  }

  void start(List<String> options) {
    Optional<String> purpose = Optional.ofNullable(run == null ? null : run.nextPurpose);
    run = new Run(options, purpose, beginRun());
    trace.add(id + " has the options " + String.join(" ", options));
    testbed.inBackground(run::live);
  }

  /** Of the latest start. */
  List<String> options() {
    return run.options;
  }

  /** Present while the node is up, once Ratis runs. */
  Optional<RaftNode> raft() {
    Run latest = run;
    return isUp() && latest != null && latest.isAlive.get() && latest.server != null
        ? Optional.of(latest.node.raft())
        : Optional.empty();
  }

  boolean isOpen() {
    return isUp() && run.node != null;
  }

  boolean isReady() {
    return raft().filter(raft -> raft.monitor().ready()).isPresent();
  }

  /** Whether it is in a repair that comes before its start. */
  boolean isRepairing() {
    return isUp() && (run.purpose.isPresent() || isRebuilding()) && run.node == null;
  }

  boolean isRebuilding() {
    return RestartRepair.isRebuilding(disk.directory());
  }

  /** What its vote floor makes it wait for. */
  Optional<String> waits() {
    return raft().flatMap(raft -> raft.storage().voteFloor().waits(name));
  }

  /** The voters of the newest configuration on its disk. */
  List<String> knownVoters() {
    return durable()
        .configuration()
        .map(entry -> Messages.ids(entry.getConfigurationEntry().getPeersList()))
        .orElse(List.of());
  }

  String endpoint() {
    return address.service.toString();
  }

  /** Whether the latest run ended by itself with one of these codes. */
  boolean exitedWith(Set<ExitCode> codes) {
    return hasHalted() && run.exit != null && codes.contains(run.exit);
  }

  boolean wantsRestart() {
    return hasHalted() && run.nextPurpose != null;
  }

  void expectHalts(Set<ExitCode> codes, boolean areExpected) {
    if (areExpected) {
      expectedHalts.addAll(codes);
    } else {
      expectedHalts.removeAll(codes);
    }
  }

  /** As on SIGTERM. Unlike a crash, this keeps the live database. */
  void terminate() {
    if (raft().isPresent()) {
      trace.add(id + " is told to stop");
      run.end.complete(null);
    }
  }

  @Override
  boolean mayHaltWith(ExitCode code, String reason) {
    return (expectedHalts.contains(code)
            && (code != ExitCode.ENGINE || reason.matches("Ratis (closed|is|shut|stopped).*")))
        || reason.contains("--join: no member of a cluster answers");
  }

  @Override
  void release() {
    if (run != null) {
      run.exit = null;
      Optional.ofNullable(run.server).ifPresent(Host::stopApplying);
      run.end.complete(null);
    }
  }

  @Override
  Path group() {
    return StoredReplica.group(disk.directory(), cluster.id);
  }

  @Override
  void wipe() {
    super.wipe();
    run.nextPurpose = null;
  }

  /** Its next start finds the directory below the mount point, or else the volume again. */
  void switchVolume() {
    damage("a change of its mount", disk::switchVolume);
    run.nextPurpose = null;
  }

  @Override
  public String toString() {
    return id;
  }

  /** From one start to the next exit or crash. */
  private final class Run implements Restart, FailStop {
    private final List<String> options;
    private final Optional<String> purpose;
    private final AtomicBoolean isAlive;
    private final Address ports = address;
    private final Path directory = disk.directory();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private volatile Node node;
    private volatile RaftServer.Division server;
    private volatile ExitCode exit;
    private volatile String nextPurpose;
    private Thread opener;

    Run(List<String> options, Optional<String> purpose, AtomicBoolean isAlive) {
      this.options = options;
      this.purpose = purpose;
      this.isAlive = isAlive;
    }

    void live() {
      try {
        ports.occupy(trace);
        if (isAlive.get()) {
          open();
          end.thenRun(() -> testbed.inBackground(this::close));
          start();
        }
      } catch (StartException e) {
        halt(e.code(), "it cannot start: " + e.getMessage(), e.getCause());
      } catch (InterruptedException | IOException | RuntimeException e) {
        halt(ExitCode.UNEXPECTED, "it cannot start", e);
      } finally {
        end.join();
        ports.leave();
      }
      if (server != null && !isAlive.get()) {
        stopApplying(server);
        // An orderly stop would keep Ratis running until the commands in flight have timed out.
        testbed.inBackground(node.raft()::close);
      }
    }

    /** A repair may wait here for other nodes, and ends only if it is interrupted. */
    private void open() throws StartException, InterruptedException {
      setOpener(Thread.currentThread());
      end.thenRunAsync(
          this::interruptOpener, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
      try {
        node = Node.open(config(), this, this);
      } finally {
        setOpener(null);
        Thread.interrupted();
      }
    }

    private synchronized void setOpener(Thread thread) {
      opener = thread;
    }

    private synchronized void interruptOpener() {
      if (opener != null) {
        opener.interrupt();
      }
    }

    private void start() throws StartException, InterruptedException, IOException {
      if (isAlive.get()) {
        if (isRebuilding()) {
          trace.reach(RareState.AUTOMATIC_REBUILD);
        }
        node.start();
        server = InProcessCluster.division(node.raft());
      }
    }

    private void close() {
      node.close();
      synchronized (isAlive) {
        if (isAlive.get()) {
          exit = disk.hasFailed() ? null : ExitCode.OK;
          isAlive.set(false);
        }
      }
    }

    /** What a crashed node still applies may be from before a restore. */
    private Entry applies(Entry entry) {
      return isAlive.get() ? WholeNode.this.applies(entry) : entry;
    }

    private NodeConfig config() {
      ClientPort port = new ClientPort(testbed.network, id, isAlive::get);
      return NodeCluster.config(
          Stream.of(
                  List.of("--id=" + name, "--data=" + directory, "--cluster-id=" + cluster.id),
                  options,
                  cluster.options)
              .flatMap(List::stream),
          new HostedTrading(MachineLimits.standard()),
          new NodeHooks(
              this::applies,
              new RaftPort(testbed.network.portOf(id, isAlive::get)),
              transport -> transport.intercepted(port, port)));
    }

    @Override
    public void halt(ExitCode code, String reason, Throwable cause) {
      synchronized (isAlive) {
        if (isAlive.get() && !disk.hasFailed()) {
          exit = code;
          if (cause != null && !mayHaltWith(code, reason)) {
            trace.add(Throwables.getStackTraceAsString(cause));
          }
        }
        WholeNode.this.halt(isAlive, code, cause == null ? reason : reason + ": " + cause);
      }
      end.complete(null);
    }

    @Override
    public Optional<String> purpose() {
      return purpose;
    }

    @Override
    public void now(String next) {
      synchronized (isAlive) {
        if (isAlive.get()) {
          trace.add(id + " restarts itself: " + next);
          if (JavaUtils.callAsUnchecked(() -> new DamageRecord(directory))
              .summary()
              .orElse("")
              .contains("older copy")) {
            trace.reach(RareState.OLDER_DIRECTORY_FOUND);
          }
          nextPurpose = next;
          disk.freezeAfter(0);
          isAlive.set(false);
        }
      }
      end.complete(null);
    }
  }
}
