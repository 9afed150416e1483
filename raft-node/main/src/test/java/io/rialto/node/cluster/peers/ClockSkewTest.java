package io.rialto.node.cluster.peers;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.clock.ClockLimits;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.health.Problem;
import io.rialto.node.ingress.TestClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.plugged.Board;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node stamps entries only while its clock is within 2 s of those of a majority. */
class ClockSkewTest {
  private static final long HOUR_MILLIS = 3_600_000;

  private final PeerClock second = new PeerClock();
  private final PeerClock third = new PeerClock();
  private final Map<String, String> endpoints =
      new ConcurrentHashMap<>(Map.of("n2", second.endpoint(), "n3", third.endpoint()));
  private final TestClock clock = new TestClock();
  private TestNode node;

  private void start() {
    // Known from the start, so that the node never counts as a cluster of two.
    endpoints.put("n1", "127.0.0.1:1");
    node = new TestNode("n1", endpoints, clock);
  }

  @AfterEach
  void stop() {
    node.close();
    second.close();
    third.close();
    assertThat(node.halts).isEmpty();
  }

  private Reply added() {
    return node.execute(add("alice", 1_00));
  }

  private void isRefusedForItsClock(Reply reply) {
    assertThat(reply.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(reply.getMessage()).contains("clock", "2000 ms", "majority");
    assertThat(reply.getRetryAfterMillis()).isPositive();
  }

  @Test
  void aLeaderWhoseClockAgreesTakesCommandsAtOnce() {
    start();
    assertThat(added().getCode()).isEqualTo(ResultCode.OK);
    assertThat(node.stepDowns).hasValue(0);
  }

  @Test
  void aLeaderWhoseClockIsFarAheadStampsNothingAndStepsDown() {
    clock.wrongBy(HOUR_MILLIS);
    start();

    isRefusedForItsClock(added());

    assertThat(node.machine.log()).isEmpty();
    assertThat(node.stepDowns.get()).isPositive();
    SummaryReply read = node.calls().summary(SummaryRequest.newBuilder().setUser("alice").build());
    assertThat(read.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
  }

  @Test
  void aLeaderWhoseClockIsFarBehindStampsNothing() {
    clock.wrongBy(-HOUR_MILLIS);
    start();
    isRefusedForItsClock(added());
    assertThat(node.machine.log()).isEmpty();
  }

  @Test
  void oneWrongClockAmongTheOthersHindersNobody() {
    third.wrongBy(HOUR_MILLIS);
    start();
    assertThat(added().getCode()).isEqualTo(ResultCode.OK);
    assertThat(node.stepDowns).hasValue(0);
  }

  @Test
  void onlyTheNodeWithTheWrongClockReportsItAndItCannotRewind() {
    third.wrongBy(HOUR_MILLIS);
    start();
    assertThat(added().getCode()).isEqualTo(ResultCode.OK);
    assertThat(node.ingress.clockProblems().current()).isEmpty();

    clock.wrongBy(-HOUR_MILLIS);

    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(node.ingress.clockProblems().current().map(Problem::cause))
                    .contains(Problem.Cause.CLOCK_SKEW));
    assertThatThrownBy(() -> node.ingress.sequencer().rewindTime().join())
        .hasMessageContaining("majority");
  }

  @Test
  void aPauseBetweenTwoClockReadingsIsNoSkew() {
    Thread test = Thread.currentThread();
    AtomicLong pauseMillis = new AtomicLong();
    endpoints.put("n1", "127.0.0.1:1");
    node =
        new TestNode(
            "n1",
            endpoints,
            new NodeClock() {
              @Override
              public long millis() {
                return clock.millis()
                    - (test.equals(Thread.currentThread()) ? pauseMillis.getAndSet(0) : 0);
              }

              @Override
              public long nanos() {
                return clock.nanos();
              }
            });
    await().atMost(PATIENCE).until(() -> node.ingress.peers().clocks().unheard().isEmpty());

    pauseMillis.set(10_000);

    assertThat(node.ingress.clockProblems().current()).isEmpty();
  }

  @Test
  void aNodeThatCannotBeAskedHindersNobody() {
    third.close();
    start();
    assertThat(added().getCode()).isEqualTo(ResultCode.OK);
  }

  @Test
  void withoutAMajoritysClocksCommandsWaitALittleAndAreSentBack() throws Exception {
    second.close();
    third.close();
    start();

    Future<Reply> answer =
        node.futures().execute(ExecuteRequest.newBuilder().setCommand(add("alice", 1_00)).build());
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              clock.skip(ClockLimits.CLOCK_WAIT_MILLIS_MAX);
              return answer.isDone();
            });

    Reply reply = answer.get();
    assertThat(reply.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(reply.getMessage()).contains("does not know the clocks of a majority");
    assertThat(node.machine.log()).isEmpty();
    assertThat(node.stepDowns).hasValue(0);
  }

  @Test
  void anUpgradeThatIsRefusedForTheClocksDoesNotHappenLater() {
    second.setSilent(true);
    third.close();
    LogEntry.Builder first = TestNode.logOf(Chassis.NEWEST_FORM).getFirst().toBuilder();
    List<LogEntry> log = List.of(first.setMachine("board").setMachineVersion(1).build());
    node = new TestNode(Board.plugged(2), endpoints, log);
    await().atMost(PATIENCE).until(node.ingress.sequencer()::leading);
    assertThatThrownBy(
            () -> node.ingress.sequencer().upgradeRows(node.machine.leadership().term()).join())
        .hasMessageContaining("does not know the clocks");

    second.setSilent(false);

    node.awaitServing();
    assertThat(node.machine.standing().machine().version()).isEqualTo(1);
  }

  @Test
  void clocksThatDriftApartDuringATermEndIt() {
    start();
    assertThat(added().getCode()).isEqualTo(ResultCode.OK);

    second.wrongBy(-HOUR_MILLIS);
    third.wrongBy(-HOUR_MILLIS);
    clock.skip(ClockLimits.CLOCK_READ_MILLIS);

    await().atMost(PATIENCE).until(() -> node.stepDowns.get() > 0);
    isRefusedForItsClock(added());
  }

  @Test
  void aClockThatWasSetRightLeadsInTheNextTerm() {
    clock.wrongBy(HOUR_MILLIS);
    start();
    isRefusedForItsClock(added());

    node.machine.elect("n2", false);
    clock.wrongBy(0);
    node.machine.elect("n1", true);

    await().atMost(PATIENCE).until(() -> added().getCode() == ResultCode.OK);
  }

  @Test
  void aWallClockThatIsSetDuringATermMovesNoStamp() {
    start();
    assertThat(added().getCode()).isEqualTo(ResultCode.OK);

    clock.wrongBy(HOUR_MILLIS);

    Reply reply = added();
    assertThat(reply.getCode()).isEqualTo(ResultCode.OK);
    assertThat(reply.getLogTimeMillis()).isLessThan(System.currentTimeMillis() + HOUR_MILLIS / 2);
  }

  @ParameterizedTest
  @CsvSource({
    "28800,0,28800,false",
    "45,0,45,false",
    "0,28800,0,true",
    "45,28800,45,true",
    "28800,-3600,25200,false"
  })
  void aSingleNodeFollowsItsClockAsFarAsASuspendExplainsIt(
      long suspendedSeconds, long setSeconds, long followedSeconds, boolean isSkew) {
    endpoints.clear();
    start();
    assertThat(added().getCode()).isEqualTo(ResultCode.OK);

    // In the order in which the node cannot see a state in between that it would act on.
    clock.wrongBy(Math.min(0, setSeconds) * 1000);
    clock.suspend(suspendedSeconds * 1000);
    clock.wrongBy(setSeconds * 1000);
    long before = System.currentTimeMillis() - ClockLimits.CLOCK_SKEW_MILLIS_MAX;
    long stamp = added().getLogTimeMillis();

    assertThat(stamp - followedSeconds * 1000)
        .isBetween(before, System.currentTimeMillis() + ClockLimits.CLOCK_SKEW_MILLIS_MAX);
    assertThat(node.ingress.clockProblems().current().map(Problem::cause))
        .isEqualTo(Optional.of(Problem.Cause.CLOCK_SKEW).filter(cause -> isSkew));
  }

  @Test
  void theOperatingSystemsUptimeCountsMilliseconds() {
    start();
    long beganNanos = System.nanoTime();
    long began = NodeClock.SYSTEM.uptimeMillis().orElseThrow();

    await()
        .atMost(PATIENCE)
        .until(() -> NodeClock.SYSTEM.uptimeMillis().orElseThrow() > began + 300);

    assertThat(System.nanoTime() - beganNanos).isGreaterThan(250_000_000);
  }
}
