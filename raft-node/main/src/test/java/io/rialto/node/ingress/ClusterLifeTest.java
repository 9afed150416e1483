package io.rialto.node.ingress;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.clock.NodeClock;
import io.rialto.node.cluster.peers.PeerClock;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.plugged.Board;
import io.rialto.node.sequencer.Caller;
import io.rialto.node.sequencer.Operations;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.ReplyTo;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.EndSessionRequest;
import io.rialto.proto.trading.OpenSessionReply;
import io.rialto.proto.trading.OpenSessionRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What clients are told of the life of the cluster, and when an upgrade is refused. */
@Tag("P2")
class ClusterLifeTest {
  private TestNode node;

  @AfterEach
  void stop() {
    node.close();
    assertThat(node.halts).isEmpty();
  }

  @Test
  void aNewClusterBeginsWithALifeThatItsRepliesName() {
    node = new TestNode();

    OpenSessionReply opened = open();

    assertThat(opened.getClusterLife()).isPositive();
    assertThat(opened.getSession())
        .isBetween(ClusterLife.FIRST_SESSION_MIN, ClusterLife.FIRST_SESSION_MAX);
    assertThat(read(0).getClusterLife()).isEqualTo(opened.getClusterLife());
    assertThat(node.machine.log()).allMatch(entry -> entry.getFormatVersion() == 7);
    assertThat(rowForm()).isEqualTo(10);
    assertThat(node.machine.log().stream().filter(LogEntry::hasLife)).hasSize(1);
  }

  @Test
  void anIndexThatWasSeenInAnotherLifeIsRefusedAtOnceAndSaysWhichLifeThisIs() {
    node = new TestNode();
    long life = open().getClusterLife();

    SummaryReply refused = read(1_000_000);

    assertThat(refused.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(refused.getMessage()).contains("1000000 is not in this log");
    assertThat(refused.getClusterLife()).isEqualTo(life);
  }

  @Test
  void aSessionThatItsClientEndsIsUnknownFromThenOn() {
    node = new TestNode();
    TestStream stream = node.openStream();
    stream.send(1, 0, add("alice", 5));
    assertThat(stream.reply(1).getCode()).isEqualTo(ResultCode.OK);

    assertThat(end(stream.session)).isEqualTo(ResultCode.OK);

    stream.send(2, 0, add("alice", 5));
    assertThat(stream.reply(2).getCode()).isEqualTo(ResultCode.UNKNOWN_SESSION);
    assertThat(end(0)).isEqualTo(ResultCode.INVALID_ARGUMENT);
  }

  @Test
  void dataThatWasRecoveredBeginsItsLifeOnceAndEndsTheSessionsOfBefore() {
    node = new TestNode();
    long before = open().getSession();
    List<LogEntry> log = node.machine.log();
    node.close();

    node = new TestNode("n1", new ConcurrentHashMap<>(), NodeClock.SYSTEM, log, 4711);

    assertThat(open().getClusterLife()).isEqualTo(4711);
    TestStream stream = new TestStream(node.channel, before);
    stream.send(1, 0, add("alice", 5));
    assertThat(stream.reply(1).getCode()).isEqualTo(ResultCode.UNKNOWN_SESSION);
    node.machine.elect("n1", true);
    assertThat(read(0).getClusterLife()).isEqualTo(4711);
    assertThat(node.machine.log().stream().filter(LogEntry::hasLife)).hasSize(2);
    assertThat(rowForm()).isEqualTo(10);
  }

  @Test
  void rowsAreNotUpgradedWhileAnotherNodeCannotBeAsked() {
    node = beside(new ConcurrentHashMap<>(Map.of("n2", "127.0.0.1:1")));

    assertThatThrownBy(() -> node.upgrade().get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
        .hasMessageContaining("n2 does not answer");
  }

  @Test
  void anUpgradeIsRefusedBesideAVoterThatHasJustBeenRolledBack() {
    try (PeerClock peer = new PeerClock()) {
      peer.supports(10);
      node = beside(new ConcurrentHashMap<>(Map.of("n2", peer.endpoint())));
      await().atMost(PATIENCE).until(() -> peer.readings() >= 2);

      peer.supports(9);

      assertThatThrownBy(() -> node.upgrade().join())
          .hasMessageContaining("n2 has a version that does not support storage format 10");
    }
  }

  @Test
  void anUpgradeIsRefusedBesideAVoterThatHasJustBeenStopped() {
    try (PeerClock peer = new PeerClock()) {
      peer.supports(10);
      node = beside(new ConcurrentHashMap<>(Map.of("n2", peer.endpoint())));
      await().atMost(PATIENCE).until(() -> peer.readings() >= 2);
    }

    assertThatThrownBy(() -> node.upgrade().join()).hasMessageContaining("n2 does not answer");
  }

  @Test
  void anUpgradeIsRefusedIfTheLeaderWasElectedAgainDuringItsCheck() {
    try (PeerClock peer = new PeerClock()) {
      peer.supports(10);
      node = beside(new ConcurrentHashMap<>(Map.of("n2", peer.endpoint())));
      await().atMost(PATIENCE).until(() -> peer.readings() >= 2);

      peer.beforeEachAnswer(() -> node.machine.elect("n1", true));

      assertThatThrownBy(() -> node.upgrade().join())
          .hasMessageContaining("there has been an election meanwhile");
    }
  }

  @Test
  void anUpgradeIsNotAppendedIfTheLeaderWasElectedAgainAfterBuildingItsEntry() {
    node = withNewerVersion();
    node.openStream();
    node.machine.beforeEachAppend(
        entry -> {
          if (entry.getMachineVersion() == 2) {
            node.machine.elect("n1", true);
          }
        });

    assertThatThrownBy(() -> node.upgrade().join()).hasCauseInstanceOf(RefusedException.class);

    node.machine.beforeEachAppend(entry -> {});
    node.openStream();
    assertThat(version()).isEqualTo(1);
    assertThat(node.upgrade().join()).isPositive();
    assertThat(version()).isEqualTo(2);
  }

  /** Its failure would end the upgrade for the leader, although the upgrade still commits. */
  @Test
  void noEntryFollowsAnUpgradeThatIsInFlight() {
    node = withNewerVersion();
    node.openStream();
    node.machine.beforeEachAppend(
        entry -> {
          if (entry.getMachineVersion() == 2) {
            node.machine.hold();
          }
        });
    CompletableFuture<Long> upgrade = node.upgrade();
    await().atMost(PATIENCE).until(() -> node.machine.heldEntries() == 1);

    ReplyTo ignored =
        new ReplyTo() {
          @Override
          public void settled(Result result) {}

          @Override
          public void refused(Refusal refusal) {}
        };
    Sequencer sequencer = node.ingress.sequencer();
    sequencer.accept(
        Stream.generate(() -> Operations.openSession(Caller.NOBODY, ignored))
            .limit(2L * SequencerLimits.ENTRY_AHEAD_OPERATIONS_MIN)
            .toList());
    // Told of a peer's clock, the sequencer submits what it may.
    sequencer.clockRead("n2", ClockReading.getDefaultInstance());
    CompletableFuture<Integer> held = new CompletableFuture<>();
    sequencer.whileLeading(time -> held.complete(node.machine.heldEntries()));

    assertThat(held).succeedsWithin(PATIENCE).isEqualTo(1);
    node.machine.release();
    assertThat(upgrade.join()).isPositive();
  }

  @Test
  void onlyALeaderChecksTheMembersForAnUpgrade() {
    node = beside(new ConcurrentHashMap<>(Map.of("n2", "127.0.0.1:1")));
    node.machine.elect("n2", false);

    assertThatThrownBy(() -> node.upgrade().join()).hasMessageContaining("NOT_LEADER");
  }

  private static TestNode beside(Map<String, String> endpoints) {
    return new TestNode("n1", endpoints, NodeClock.SYSTEM, TestNode.logOf(Chassis.NEWEST_FORM));
  }

  /** An upgrade would activate version 2. */
  private static TestNode withNewerVersion() {
    LogEntry.Builder first = TestNode.logOf(Chassis.NEWEST_FORM).getFirst().toBuilder();
    return new TestNode(
        Board.plugged(2), List.of(first.setMachine("board").setMachineVersion(1).build()));
  }

  private int version() {
    return node.machine.standing().machine().version();
  }

  private int rowForm() {
    return node.machine.withMachine(Chassis::rowForm);
  }

  private OpenSessionReply open() {
    return node.calls().openSession(OpenSessionRequest.getDefaultInstance());
  }

  private ResultCode end(long session) {
    return node.calls()
        .endSession(EndSessionRequest.newBuilder().setSession(session).build())
        .getCode();
  }

  private SummaryReply read(long minLogIndex) {
    return node.calls()
        .summary(
            SummaryRequest.newBuilder()
                .setUser("alice")
                .setConsistency(Consistency.SESSION)
                .setMinLogIndex(minLogIndex)
                .build());
  }
}
