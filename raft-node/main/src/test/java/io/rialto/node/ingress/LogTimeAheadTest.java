package io.rialto.node.ingress;

import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.TestNode.buy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.node.health.Problem;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.plugged.Board;
import io.rialto.node.raft.StateView;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader whose clock was a year ahead. */
class LogTimeAheadTest {
  private static final long YEAR = Duration.ofDays(365).toMillis();

  private final TestClock clock = new TestClock();
  private TestNode node;

  @BeforeEach
  void setClockAhead() {
    clock.wrongBy(YEAR);
  }

  @AfterEach
  void stop() {
    node.close();
    assertThat(node.halts).isEmpty();
  }

  private void start(List<LogEntry> log) {
    node = new TestNode("n1", new ConcurrentHashMap<>(), clock, log);
  }

  private void restartWithCorrectClock() {
    node.close();
    clock.wrongBy(0);
    start(node.machine.log());
  }

  private void placeOrderInTheFuture() {
    start(List.of());
    node.proxy.shiftTime(YEAR);
    node.execute(add("alice", 10_000_00));
    assertThat(buyOnce("future").getCode()).isEqualTo(ResultCode.OK);
    assertThat(problem()).isEmpty();
  }

  private Reply buyOnce(String id) {
    return node.calls()
        .execute(
            ExecuteRequest.newBuilder()
                .setRequestId(id)
                .setCommand(buy("alice", "ABC", 1_000_00))
                .build());
  }

  private Optional<Problem.Cause> problem() {
    return node.ingress.clockProblems().current().map(Problem::cause);
  }

  private void assertTradesAfterRewind() {
    assertThat(problem()).contains(Problem.Cause.LOG_TIME_AHEAD);

    assertThat(node.ingress.sequencer().rewindTime().join().getLogIndex()).isPositive();

    assertThat(problem()).isEmpty();
    Reply reply = buyOnce("now");
    assertThat(reply.getCode()).isEqualTo(ResultCode.OK);
    assertThat(reply.getLogTimeMillis()).isLessThan(clock.millis() + YEAR / 2);
    assertThat(node.ingress.sequencer().rewindTime().join().getLogIndex()).isZero();
  }

  @Test
  void stalledLogTimeIsNamedAndKeepsNoPriceValid() {
    placeOrderInTheFuture();
    restartWithCorrectClock();

    Reply refused = buyOnce("now");

    assertThat(refused.getCode()).isEqualTo(ResultCode.QUOTE_UNAVAILABLE);
    assertThat(refused.getMessage()).contains("cluster rewind-time").doesNotContain("proxy");
    assertThat(buyOnce("future").getDuplicate()).isTrue();
    assertTradesAfterRewind();
    assertThat(buyOnce("future").getDuplicate()).isTrue();
  }

  @Test
  void aClockThatIsCorrectedDuringTheTermNeedsNoRestart() {
    placeOrderInTheFuture();
    clock.wrongBy(0);
    node.proxy.shiftTime(0);

    assertTradesAfterRewind();
  }

  @Test
  void aClientFollowsLogTimeBack() {
    start(List.of());
    try (RialtoClient client =
        RialtoClient.connect(
            ClientOptions.of(List.of(node.endpoint)).withDeadline(TestNode.PATIENCE))) {
      client.request("deposit", add("alice", 1)).join();
      long session = client.execute(add("alice", 1)).session();
      clock.wrongBy(0);
      node.ingress.sequencer().rewindTime().join();

      assertThat(client.request("deposit", add("alice", 1)).join().reply().getDuplicate()).isTrue();
      assertThat(client.execute(add("alice", 1)).session()).isEqualTo(session);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCustomStateMachineDecides(boolean agrees) {
    node = new TestNode(Board.plugged(agrees ? 2 : 1), clock);
    node.openStream();
    clock.wrongBy(0);

    if (agrees) {
      node.ingress.sequencer().rewindTime().join();
    } else {
      assertThatThrownBy(() -> node.ingress.sequencer().rewindTime().join())
          .hasMessageContaining("Service.rewindTime");
    }

    node.openStream();
    assertThat(problem().isEmpty()).isEqualTo(agrees);
    try (StateView view = node.machine.view()) {
      assertThat(view.get(Table.PLUGGED, "rewound".getBytes(StandardCharsets.UTF_8)) != null)
          .isEqualTo(agrees);
    }
  }

  @Test
  void aSingleNodeWhoseStampsLagItsClockSaysSo() {
    start(List.of());
    node.openStream();

    clock.wrongBy(2 * YEAR);

    assertThat(problem()).contains(Problem.Cause.CLOCK_SKEW);
  }
}
