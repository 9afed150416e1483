package io.rialto.node;

import com.google.common.io.Closer;
import com.google.common.util.concurrent.Uninterruptibles;
import io.rialto.node.application.Application;
import io.rialto.node.application.ApplicationOptions;
import io.rialto.node.backup.service.BackupMarkGossip;
import io.rialto.node.cluster.ClusterService;
import io.rialto.node.cluster.join.MembershipService;
import io.rialto.node.directory.DiskGuard;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.health.Health;
import io.rialto.node.health.HealthPort;
import io.rialto.node.health.HostReader;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.lifecycle.Admission;
import io.rialto.node.lifecycle.BoundAddresses;
import io.rialto.node.lifecycle.DataDirectory;
import io.rialto.node.lifecycle.HangingRuleWatch;
import io.rialto.node.lifecycle.HealthReporter;
import io.rialto.node.lifecycle.LeadershipTransfer;
import io.rialto.node.lifecycle.NodeConfig;
import io.rialto.node.lifecycle.QuoteSources;
import io.rialto.node.lifecycle.StartChecks;
import io.rialto.node.lifecycle.StartException;
import io.rialto.node.lifecycle.StartKind;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.RunningMark;
import io.rialto.node.options.IngressOptions;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.raft.ratis.floor.VoteFloor;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.repair.Restart;
import io.rialto.node.repair.RestartRepair;
import io.rialto.node.repair.Scrubber;
import io.rialto.node.statemachine.Takeovers;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node of a cluster. {@link Ingress} takes the clients' commands and batches them into log
 * entries, and {@link RaftNode} replicates and applies those. The other parts decide when the node
 * may take part, and watch its disk.
 *
 * <p>The order of the steps matters: a node that may have lost entries stores its vote floor before
 * Ratis starts (docs/concepts/vote-floor.md). Many nodes can share a JVM, since the caller decides
 * what a halt and a restart do.
 */
public final class Node implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);
  private static final long START_WAIT_SECONDS_MAX = 5;

  private final Closer resources;
  private final Membership membership;
  private final RestartRepair repair;
  private final FailStop failStop;
  private final StartKind kind;
  private final RaftNode raft;
  private final RunningMark running;
  private final Admission admission;
  private final ClusterService status;
  private final Ingress ingress;
  private final BackupMarkGossip backupMarks;
  private final DiskGuard diskGuard;
  private final Scrubber scrubber;
  private final HealthReporter health;
  private final Lock startingParts = new ReentrantLock();
  private boolean isClosed;
  private volatile boolean isStopping;

  /**
   * Claims the data directory, repairs it if that is due, and connects the parts. Only the health
   * port is open afterwards. A repair may wait for other nodes, until this thread is interrupted. A
   * failure releases all that was opened.
   */
  public static Node open(NodeConfig config, FailStop failStop, Restart restart)
      throws StartException, InterruptedException {
    Closer resources = Closer.create();
    Node node = null;
    try {
      DataDirectory directory = DataDirectory.claim(config, restart, resources);
      try {
        LOG.info("starting {} on {}", directory.membership().nodeId(), directory.path());
        HealthPort healthPort = resources.register(new HealthPort(config.options().health()));
        directory.repairIfDue(healthPort);
        healthPort.busyWith(() -> "starting: checking the log");
        node = new Node(config, directory, failStop, restart, resources);
        node.health.serve(healthPort, node.scrubber);
        return node;
      } catch (IOException | RuntimeException e) {
        throw restartIfDamage(directory.repair(), e);
      }
    } finally {
      if (node == null) {
        release(resources);
      }
    }
  }

  /** Options that are meant for one start do not apply again when the node restarts itself. */
  private Node(
      NodeConfig config,
      DataDirectory directory,
      FailStop failStop,
      Restart restart,
      Closer resources)
      throws IOException {
    this.resources = resources;
    this.failStop = failStop;
    membership = directory.membership();
    repair = directory.repair();
    NodeOptions options = config.options();
    boolean isFirstStart = restart.purpose().isEmpty();

    kind = StartKind.of(membership, directory.isBlank(), repair.floor());
    StartChecks.adoptJar(directory.path(), config.application().stateMachine(), kind);
    Application application = config.application().with(Takeovers.in(directory.path()));
    raft = openRaft(config, application, directory);
    VoteFloor floor = raft.storage().voteFloor();
    if (kind instanceof StartKind.Rebuilding rebuilding) {
      floor.raise(rebuilding.floor());
    }
    if (isFirstStart) {
      floor.riskDataLossWithout(options.riskDataLossWithout());
    }
    running = new RunningMark(directory.path(), membership.self());
    admission = new Admission(kind, raft, directory, options, restart, resources);

    status =
        new ClusterService(
            raft,
            membership,
            directory.transport(),
            admission.bootstrap(),
            admission.moved(),
            this::waitsFor,
            this::currentHealth,
            new HostReader(directory.path()));
    ingress = openIngress(options, application, directory, isFirstStart);
    status.serves(ingress);
    backupMarks = new BackupMarkGossip(raft.backups(), ingress.peers(), membership.clusterId());
    resources.register(backupMarks::close);

    diskGuard =
        new DiskGuard(
            options.diskThresholds(),
            DiskGuard.Disk.of(directory.path()),
            raft.leader()::giveWay,
            reason -> failStop.halt(ExitCode.DISK_FULL, reason, null));
    resources.register(diskGuard::close);
    ingress.sequencer().gate(diskGuard::refusal);
    scrubber = new Scrubber(raft, directory.path(), config.repair(), repair, diskGuard::lowSpace);
    resources.register(scrubber::closeAndWait);
    health = new HealthReporter(raft, ingress, directory, this::currentHealth);
  }

  private RaftNode openRaft(NodeConfig config, Application application, DataDirectory directory)
      throws IOException {
    RaftNode opened =
        new RaftNode(
            directory.path(),
            membership,
            config.raftSettings(directory.transport()),
            config.storeOptions(),
            application.stateMachine(),
            this::restartOrHalt,
            config.hooks().received(),
            config.hooks().raftPort());
    resources.register(opened::close);
    return opened;
  }

  private Ingress openIngress(
      NodeOptions options, Application application, DataDirectory directory, boolean isFirstStart) {
    QuoteSources quotes = directory.quotes();
    MembershipService members =
        new MembershipService(
            raft, membership, directory.transport(), quotes.proxies(), quotes.keyFile());
    resources.register(members::close);
    IngressOptions serving =
        directory.ingressOptions(isFirstStart ? options.recoveryPassword() : Optional.empty());
    ApplicationOptions passedOn =
        new ApplicationOptions(quotes.proxies(), quotes.keyFile(), options.symbols());
    Ingress opened =
        new Ingress(
            raft.machine(),
            application.open(raft.machine(), serving, passedOn),
            serving,
            raft.leader()::stepDown,
            this::restartOrHalt,
            List.of(status, members));
    resources.register(opened::close);
    return opened;
  }

  /**
   * Starts Ratis and opens the client port. A node without a log blocks here until it may take
   * part, or until it is closed. Call it once, and close the node even if it fails.
   */
  public synchronized void start() throws StartException, InterruptedException {
    if (isClosed) {
      return;
    }
    try {
      if (admission.servesBeforeRatis()) {
        // On this port, empty nodes ask whether the cluster is new, and a leader who has moved.
        serveClients();
      }
      if (!admission.awaitSafeStart()) {
        return;
      }
      startingParts.lock();
      try {
        if (!isStopping) {
          startParts();
        }
      } finally {
        startingParts.unlock();
      }
    } catch (IOException | ForeignDirectoryException | RuntimeException e) {
      if (!isStopping) {
        throw restartIfDamage(repair, e);
      }
      LOG.info("stopped while starting");
      LOG.debug("the stop has ended the start", e);
    }
  }

  private void startParts() throws IOException {
    repair.startingRatis();
    running.set();
    raft.start();
    diskGuard.start();
    scrubber.start();
    status.scrubsWith(scrubber);
    if (!admission.servesBeforeRatis()) {
      serveClients();
    }
    backupMarks.start();
    health.start();
    admission.started();
  }

  private void serveClients() throws IOException {
    int port = ingress.start();
    LOG.info("{}", BoundAddresses.describe(membership.listening()));
    BoundAddresses.loopbackWarning(membership).ifPresent(LOG::warn);
    Member self = membership.self();
    System.out.println(
        "rialto-node " + self.id() + " serving on " + self.service().host() + ":" + port);
    System.out.flush();
  }

  /**
   * Ends a start that waits, stops the node, and releases its threads, ports and files. Any thread
   * but the node's own, so not from within a halt or a restart.
   */
  @Override
  public void close() {
    admission.cancel();
    synchronized (this) {
      if (!isClosed) {
        isClosed = true;
        try {
          stop();
        } finally {
          release(resources);
        }
      }
    }
  }

  /**
   * Hands leadership over, answers what is in flight, and takes a snapshot. That is all that an
   * exiting process needs. It waits only briefly for {@link #start}, in which Ratis may call the
   * exit.
   */
  public void stop() {
    isStopping = true;
    status.stopping();
    letPartsFinishStarting();
    HangingRuleWatch watch = new HangingRuleWatch(raft.machine().blueprint(), failStop);
    try (watch) {
      admission.bootstrap().close();
      admission.moved().close();
      scrubber.close();
      backupMarks.close();
      LeadershipTransfer.beforeStop(raft, ingress, membership.otherIds());
      ingress.close();
      raft.close();
      running.clear();
    } catch (IOException e) {
      LOG.warn("Ratis did not close cleanly; the log is safe on disk", e);
    }
  }

  /** Ratis reports a close during its start as a failure. */
  private void letPartsFinishStarting() {
    if (Uninterruptibles.tryLockUninterruptibly(
        startingParts, START_WAIT_SECONDS_MAX, TimeUnit.SECONDS)) {
      startingParts.unlock();
    }
  }

  public RaftNode raft() {
    return raft;
  }

  public Ingress ingress() {
    return ingress;
  }

  /** Null if the node waits for nothing. */
  private String waitsFor() {
    String reason = admission.waitsFor();
    return reason != null ? reason : ingress.formatRaise().waits().orElse(null);
  }

  private Health currentHealth() {
    return raft.monitor().health().andNotReady(waitsFor()).andNotReady(diskGuard.refusal());
  }

  private void restartOrHalt(ExitCode code, String reason, Throwable cause) {
    try {
      repair.restartIfDamage(code, cause);
    } finally {
      failStop.halt(code, reason, cause);
    }
  }

  private static StartException restartIfDamage(RestartRepair repair, Exception cause) {
    StartException failure = StartException.of(cause);
    repair.restartIfDamage(failure.code(), cause);
    return failure;
  }

  private static void release(Closer resources) {
    try {
      resources.close();
    } catch (IOException | RuntimeException e) {
      LOG.warn("a part of the node did not close cleanly", e);
    }
  }
}
