package io.rialto.node.raft.safety;

import io.rialto.files.DurableFiles;
import io.rialto.node.FreePorts;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.ops.ExitCode;
import io.rialto.node.ops.Floor;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.Membership;
import io.rialto.node.ops.Transport;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.RaftNode;
import io.rialto.node.raft.RaftSettings;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.raft.ratis.RaftPort;
import io.rialto.node.raft.ratis.SegmentScan;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.function.CheckedRunnable;

/** A production {@link RaftNode} on a {@link Disk}, which can crash and start again. */
final class TestNode {
  static final String CLUSTER = "safety";
  static final RaftGroupId GROUP = StoredReplica.groupId(CLUSTER);

  /** Room for about eight entries, so that segments are closed and purged often. */
  private static final int SEGMENT_BYTES = 512;

  final String id;
  final Member member;
  final Disk disk;
  private final Testbed testbed;
  private final Trace trace;
  private final Supplier<Membership> membership;
  private final RaftSettings settings;
  private volatile AtomicBoolean isAlive = new AtomicBoolean();
  private volatile RaftNode raft;
  private volatile RaftServer.Division server;
  private volatile Set<ExitCode> expectedHalts = Set.of();
  private volatile Floor floor;

  enum Damage {
    FLIPPED_BIT,
    ZEROED_ENTRY,
    HALF_AN_ENTRY_MORE,
    MISSING_SEGMENT
  }

  TestNode(Testbed testbed, Supplier<Membership> membership, Duration electionTimeout) {
    this.testbed = testbed;
    this.membership = membership;
    trace = testbed.trace;
    member = membership.get().self();
    id = member.id();
    settings =
        new RaftSettings(
            electionTimeout,
            electionTimeout.multipliedBy(2),
            0,
            SEGMENT_BYTES,
            RaftSettings.UpkeepSettings.standard(),
            Transport.plainText(),
            false);
    disk = new Disk(testbed.directory.resolve(id), state -> testbed.invariants.synced(id, state));
    testbed.nodes.add(this);
  }

  RaftNode raft() {
    return raft;
  }

  RaftServer.Division server() {
    return server;
  }

  boolean isUp() {
    return isAlive.get() && !disk.hasFailed();
  }

  DurableState durable() {
    return testbed.invariants.durable(id);
  }

  boolean hasIncompleteLog() {
    return raft.storage().voteFloor().waits(id).isPresent();
  }

  void expectHalt(ExitCode... codes) {
    expectedHalts = Set.of(codes);
  }

  boolean mayHalt() {
    return !expectedHalts.isEmpty();
  }

  boolean hasHalted() {
    return !isAlive.get();
  }

  /** For the next start, as a bootstrap or a rebuild gives it. */
  void setFloor(Floor given) {
    floor = given;
  }

  /** Only an injected failure may keep it from starting. */
  void start() {
    trace.await(id + " has released its port", () -> FreePorts.isFree(member.raft().port()));
    DurableState found = durable();
    trace.add(id + " starts with " + found);
    if (!found.log().isEmpty() && found.log().lastKey() < found.snapshot().getIndex()) {
      trace.reach(RareState.START_WITH_LOG_BEHIND_SNAPSHOT);
    }
    AtomicBoolean run = new AtomicBoolean(true);
    isAlive = run;
    try {
      raft =
          new RaftNode(
              disk.directory(),
              membership.get(),
              settings,
              StoreOptions.standard(),
              new HostedTrading(MachineLimits.standard()),
              (code, reason, cause) -> halt(run, code, reason + ": " + cause),
              this::applies,
              new RaftPort(testbed.network.portOf(id, run::get)));
      raft.machine()
          .onLeaderLost(
              loss ->
                  testbed.nodes.stream()
                      .map(TestNode::raft)
                      .filter(Objects::nonNull)
                      .forEach(other -> other.machine().leaderLostBy(loss)));
      if (floor != null) {
        raft.storage().voteFloor().set(floor);
        floor = null;
      }
      raft.start();
      server = InProcessCluster.division(raft);
      if (hasIncompleteLog()) {
        trace.reach(RareState.START_WITH_INCOMPLETE_LOG);
      }
    } catch (IOException | RuntimeException e) {
      halt(run, ExitCode.UNEXPECTED, "it cannot start: " + e);
    }
    trace.check();
  }

  private Entry applies(Entry entry) {
    testbed.invariants.committed(TermIndex.valueOf(entry.term(), entry.index()));
    return entry;
  }

  private void halt(AtomicBoolean run, ExitCode code, String reason) {
    synchronized (run) {
      if (run.get()) {
        trace.add(id + " halts with " + code + ": " + reason);
        trace.require(
            expectedHalts.contains(code) || (disk.hasFailed() && !reason.contains("Raft rule")),
            () -> "6: " + id + " halts with " + code + ": " + reason);
        if (disk.hasFailed()) {
          trace.reach(RareState.HALT_AFTER_FAILED_WRITE);
        }
        run.set(false);
        disk.freezeAfter(0);
      }
    }
  }

  /** From here on the node writes nothing and answers nothing. */
  void stop() {
    AtomicBoolean run = isAlive;
    synchronized (run) {
      run.set(false);
    }
    disk.freezeAfter(0);
    disk.resume();
    if (raft != null) {
      testbed.closeLater(raft);
      raft = null;
    }
  }

  void kill() {
    trace.add(id + " is killed");
    stop();
    disk.kill();
  }

  /** Loses every unsynced change. */
  void cutPower() {
    cutPower(0, new Random(0));
  }

  void cutPower(double survival, Random random) {
    trace.add(id + " loses power");
    stop();
    disk.cutPower(survival, random);
  }

  /** One of the ways above. It draws one number, so the files' contents change no later choice. */
  void crash(Random random) {
    Random own = new Random(random.nextLong());
    switch (own.nextInt(4)) {
      case 0 -> kill();
      case 1 -> cutPower();
      default -> cutPower(0.6, own);
    }
  }

  /** Stalls the disk, fails one operation, or picks the step at which the node will crash. */
  void injectDiskFault(Random random) {
    String operations =
        Testbed.any(
            List.of("force log_", "force log_", "write log_", "truncate|delete", "move", "force"),
            random);
    int kind = random.nextInt(6);
    if (kind < 3) {
      trace.add(id + " will stall at " + operations);
      disk.stall(operations);
    } else if (kind == 3) {
      trace.add(id + " will fail at " + operations);
      disk.failOnce(operations);
    } else {
      int steps = random.nextInt(random.nextBoolean() ? 12 : 70);
      trace.add(id + " will crash after " + steps + " disk operations");
      disk.freezeAfter(steps);
    }
  }

  void wipe() {
    trace.reach(RareState.WIPED_DISK);
    damage("a wiped disk", disk::wipe);
    testbed.invariants.release(id);
  }

  /** Kills the node and damages its open segment, if it has one with an entry. */
  void damage(Damage damage) {
    damage(
        damage.toString(),
        () -> {
          for (LogSegment segment : LogSegment.in(group().resolve("current"))) {
            if (segment.open()) {
              damage(segment, damage);
            }
          }
        });
  }

  void damage(String name, CheckedRunnable<IOException> damage) {
    kill();
    trace.add(id + " suffers " + name);
    testbed.invariants.setBeingDamaged(id, true);
    JavaUtils.runAsUnchecked(damage);
    testbed.invariants.setBeingDamaged(id, false);
  }

  private static void damage(LogSegment segment, Damage damage) throws IOException {
    byte[] bytes = Arrays.copyOf(Files.readAllBytes(segment.file()), 4 * SEGMENT_BYTES);
    int[] last = new int[2];
    SegmentScan scan =
        SegmentScan.read(
            bytes,
            segment.start(),
            (entry, begin, end) -> {
              last[0] = begin;
              last[1] = end;
            });
    if (damage == Damage.MISSING_SEGMENT) {
      DurableFiles.delete(segment.file());
    } else if (last[1] > 0 && scan.fault() == null) {
      if (damage == Damage.FLIPPED_BIT) {
        bytes[(last[0] + last[1]) / 2] ^= 1;
      } else if (damage == Damage.HALF_AN_ENTRY_MORE) {
        int half = (last[1] - last[0]) / 2;
        System.arraycopy(bytes, last[0], bytes, last[1], half);
      } else {
        Arrays.fill(bytes, last[0], last[1], (byte) 0);
      }
      DurableFiles.write(segment.file(), out -> out.write(bytes));
    }
  }

  Path group() {
    return StoredReplica.group(disk.directory(), CLUSTER);
  }

  /** Invariant 5. Waits, because a write or a purge may still be in flight. */
  void checkConfiguration() {
    trace.await(
        "5: " + id + " uses the newest configuration of log and snapshot",
        () -> !isUp() || testbed.invariants.usesNewestConfiguration(id, server.getRaftConf()));
  }
}
