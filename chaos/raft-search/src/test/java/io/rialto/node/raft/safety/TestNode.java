package io.rialto.node.raft.safety;

import io.rialto.node.FreePorts;
import io.rialto.node.directory.Floor;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.process.ExitCode;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.ratis.RaftPort;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import io.rialto.node.transport.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;

/** Only a node's Raft layer, the production {@link RaftNode}: the test writes every entry. */
final class TestNode extends Host {
  static final String CLUSTER = "safety";
  static final RaftGroupId GROUP = StoredReplica.groupId(CLUSTER);

  /** Room for about eight entries, so that segments are closed and purged often. */
  private static final int SEGMENT_BYTES = 512;

  final Member member;
  private final Supplier<Membership> membership;
  private final RaftSettings settings;
  private volatile RaftNode raft;
  private volatile RaftServer.Division server;
  private volatile Set<ExitCode> expectedHalts = Set.of();
  private volatile Floor floor;

  TestNode(Testbed testbed, Supplier<Membership> membership, Duration electionTimeout) {
    super(testbed, membership.get().nodeId());
    this.membership = membership;
    member = membership.get().self();
    settings =
        new RaftSettings(
            electionTimeout,
            electionTimeout.multipliedBy(2),
            0,
            SEGMENT_BYTES,
            RaftSettings.UpkeepSettings.standard(),
            Transport.plainText(),
            false);
    testbed.nodes.add(this);
  }

  RaftNode raft() {
    return raft;
  }

  RaftServer.Division server() {
    return server;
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

  /** For the next start, as a bootstrap or a rebuild gives it. */
  void setFloor(Floor given) {
    floor = given;
  }

  /** Only an injected failure may keep it from starting. */
  void start() {
    trace.await(id + " has released its port", () -> FreePorts.isFree(member.raft().port()));
    AtomicBoolean run = beginRun();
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

  @Override
  boolean mayHaltWith(ExitCode code, String reason) {
    return expectedHalts.contains(code);
  }

  @Override
  void release() {
    if (server != null) {
      stopApplying(server);
    }
    if (raft != null) {
      testbed.inBackground(raft::close);
      raft = null;
    }
  }

  /** Invariant 5. Waits, because a write or a purge may still be in flight. */
  void checkConfiguration() {
    trace.await(
        "5: " + id + " uses the newest configuration of log and snapshot",
        () -> !isUp() || testbed.invariants.usesNewestConfiguration(id, server.getRaftConf()));
  }
}
