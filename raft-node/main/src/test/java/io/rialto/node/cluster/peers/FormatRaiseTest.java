package io.rialto.node.cluster.peers;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.OpenSessionRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader on an outdated state. {@code KilledVotersTest} has real nodes and released data. */
@Tag("P3")
@Execution(ExecutionMode.CONCURRENT)
class FormatRaiseTest {
  private static final Code FIRST = Edition.jar(Edition.Fixed.class, 0);

  /** Takes three entries. */
  private static final Code SECOND = Edition.jar(Edition.Second.class, 1_200_000);

  private final PeerClock second = new PeerClock();
  private final PeerClock third = new PeerClock();
  private TestNode node;

  @AfterEach
  void stop() {
    node.close();
    second.close();
    third.close();
    assertThat(node.halts).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 5, 6, 7, 8, 9})
  void theFirstEntryRaisesTheFormatToTenAndKeepsTheIncarnation(int format) {
    node = new TestNode("n1", new ConcurrentHashMap<>(), NodeClock.SYSTEM, TestNode.logOf(format));

    assertThat(node.execute(add("alice", 5)).getCode()).isEqualTo(ResultCode.OK);

    assertThat(node.machine.log().get(1))
        .matches(raise -> raise.getRowForm() == 10 && raise.getFormatVersion() == 7)
        .matches(raise -> raise.getOperationsCount() == 0 && raise.hasLife() == (format == 4));
    assertThat(state().clusterLife()).isPositive();
    assertThat(node.ingress.formatRaise().waits()).isEmpty();
    assertThat(node.upgrade().join()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 9})
  void recoveredDataBeginsItsIncarnationWithTheRaise(int format) {
    node =
        new TestNode(
            "n1", new ConcurrentHashMap<>(), NodeClock.SYSTEM, TestNode.logOf(format), 4711);

    assertThat(node.calls().openSession(OpenSessionRequest.getDefaultInstance()).getClusterLife())
        .isEqualTo(4711);
    assertThat(node.machine.log())
        .filteredOn(entry -> entry.getLife().getEndsSessions())
        .singleElement()
        .matches(entry -> entry.getRowForm() == 10);
  }

  @Test
  void nothingIsServedOrLoggedWhileARunningMemberIsTooOld() {
    second.supports(10);
    third.supports(9);
    startBesidePeers(9);

    awaitWaitFor("n3");
    Reply refused = node.execute(add("alice", 5));
    assertThat(refused.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(refused.getMessage()).contains("storage format 9");
    SummaryRequest stale =
        SummaryRequest.newBuilder().setUser("alice").setConsistency(Consistency.STALE).build();
    assertThat(node.calls().summary(stale).getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(node.ingress.sequencer().barrier()).failsWithin(PATIENCE);
    awaitMoreRounds(third);
    assertThat(node.machine.log()).hasSize(1);

    third.supports(10);

    node.awaitServing();
    assertThat(state().rowForm()).isEqualTo(10);
  }

  @Test
  void aFollowerNeitherServesNorForwardsAndNamesTheOldMembers() {
    startBesidePeers(4);
    node.machine.elect("n2", false);

    awaitWaitFor("n2, n3");
    assertThat(node.execute(add("alice", 5)).getMessage()).contains("storage format 4");
  }

  @Test
  void aMemberThatIsDownDoesNotKeepTheDataClosed() {
    second.supports(10);
    startBesidePeers(9);
    awaitWaitFor("n3");

    third.close();

    node.awaitServing();

    assertThat(node.execute(add("alice", 5)).getCode()).isEqualTo(ResultCode.OK);
  }

  /** They would find the raise in the leader's log when they return, and halt. */
  @Test
  void oldMembersThatHaveJustStoppedAreNoQuorum() {
    startBesidePeers(9);
    awaitWaitFor("n2, n3");

    second.setSilent(true);
    third.setSilent(true);
    await().atMost(PATIENCE).until(() -> waits().contains("start a quorum"));
    awaitMoreRounds(third);

    assertThat(node.machine.log()).hasSize(1);
  }

  @Test
  void aRaiseThatIsLostIsWrittenAgain() {
    holdTheRaise(4);

    node.machine.lose(false);
    node.machine.release();

    node.awaitServing();
    assertThat(node.machine.log()).filteredOn(LogEntry::hasLife).hasSize(1);
  }

  @Test
  void aRaiseThatSeemedLostAndCommitsOpensTheCluster() {
    LogEntry raise = holdTheRaise(9);
    third.supports(9);
    awaitWaitFor("n3");

    node.machine.lose(true);
    node.machine.release();
    node.machine.follow(raise).join();

    node.awaitServing();
    assertThat(node.execute(add("alice", 5)).getCode()).isEqualTo(ResultCode.OK);
  }

  @Test
  void theStoredJarStaysInForceWhicheverIsConfigured() {
    node = new TestNode(Plugged.of(FIRST), List.of());
    node.execute(pin("a"));
    List<LogEntry> log = TestNode.inFormatNine(node.machine.log());

    restart(Plugged.of(SECOND), log);

    assertInForce(FIRST, 1);
    node.upgrade().join();
    assertInForce(SECOND, 2);
  }

  @Test
  void formatFiveStoresTheConfiguredJarAndKeepsItsVersion() {
    node = new TestNode(Plugged.of(SECOND), boardInFormatFive());

    assertInForce(SECOND, 1);
    node.upgrade().join();
    assertInForce(SECOND, 2);
    assertThat(node.machine.log()).filteredOn(LogEntry::hasJarPart).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theNextLeaderStoresTheJarIfTheFirstOneBrokeOff(int parts) {
    node = new TestNode(Plugged.of(SECOND), boardInFormatFive());
    assertInForce(SECOND, 1);

    restart(Plugged.of(SECOND), node.machine.log().subList(0, 1 + parts));

    assertInForce(SECOND, 1);
  }

  @Test
  void formatFiveWaitsWhileTheMembersHaveDifferentJars() {
    second.supports(10);
    second.runs(FIRST.digest());
    node =
        new TestNode(
            Plugged.of(SECOND),
            new ConcurrentHashMap<>(Map.of("n2", second.endpoint())),
            boardInFormatFive());
    await().atMost(PATIENCE).until(() -> waits().contains("give n1 and n2 the same jar"));
    awaitMoreRounds(second);
    assertThat(node.machine.log()).hasSize(1);

    second.runs(SECOND.digest());

    node.awaitServing();
    assertInForce(SECOND, 1);
  }

  static List<Code> jarsThatCannotBeStored() {
    return List.of(
        Edition.jar(Edition.Fixed.class, Edition.JAR_BYTES_MAX),
        Edition.jar(Edition.Fixed.class, 0, "Class-Path: library.jar\n"));
  }

  @ParameterizedTest
  @MethodSource("jarsThatCannotBeStored")
  void aJarThatCannotBeStoredStaysInForceAsTheConfiguredOne(Code jar) {
    node = new TestNode(Plugged.of(jar), boardInFormatFive());

    assertThat(node.execute(pin("a")).getCode()).isEqualTo(ResultCode.OK);
    assertThat(state().rowForm()).isEqualTo(10);
    assertThat(state().codeDigest()).isEmpty();
  }

  private void startBesidePeers(int format) {
    Map<String, String> peers = Map.of("n2", second.endpoint(), "n3", third.endpoint());
    node =
        new TestNode(
            "n1", new ConcurrentHashMap<>(peers), NodeClock.SYSTEM, TestNode.logOf(format));
  }

  private LogEntry holdTheRaise(int format) {
    startBesidePeers(format);
    LogEntry[] held = new LogEntry[1];
    node.machine.hold();
    node.machine.beforeEachAppend(entry -> held[0] = entry);
    second.supports(10);
    third.supports(10);
    await().atMost(PATIENCE).until(() -> node.machine.heldEntries() == 1);
    return held[0];
  }

  private void restart(HostedMachine configured, List<LogEntry> log) {
    node.close();
    node = new TestNode(configured, log);
  }

  private static List<LogEntry> boardInFormatFive() {
    return List.of(
        TestNode.logOf(5).getFirst().toBuilder().setMachine("board").setMachineVersion(1).build());
  }

  private void assertInForce(Code jar, int version) {
    assertThat(node.execute(pin("note")).getLogIndex()).isPositive();
    assertThat(state().rowForm()).isEqualTo(10);
    assertThat(state().codeDigest()).isEqualTo(jar.digest());
    assertThat(state().machine().version()).isEqualTo(version);
  }

  private void awaitWaitFor(String members) {
    await().atMost(PATIENCE).until(() -> waits().contains("upgrade " + members + ", whose"));
  }

  /** The clocks' regular readings are at most half of these. */
  private static void awaitMoreRounds(PeerClock peer) {
    int before = peer.questions();
    await().atMost(PATIENCE).until(() -> peer.questions() >= before + 6);
  }

  private String waits() {
    return node.ingress.formatRaise().waits().orElseThrow();
  }

  private Standing state() {
    return node.machine.standing();
  }
}
