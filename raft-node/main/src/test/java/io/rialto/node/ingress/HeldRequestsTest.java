package io.rialto.node.ingress;

import static io.rialto.node.ingress.TestNode.add;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An attempt that waits in a paused node's socket can arrive after its request id has expired. */
@Tag("P2")
class HeldRequestsTest {
  private final TestClock clock = new TestClock();
  private final TestNode node = new TestNode("n1", new ConcurrentHashMap<>(), clock);

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void anAttemptThatOutlivesItsRequestIdIsNotAppliedAgain() {
    ExecuteRequest attempt = deposit(clock.millis());
    assertThat(node.calls().execute(attempt).getCode()).isEqualTo(ResultCode.OK);
    clock.skip(Duration.ofMinutes(11).toMillis());
    assertThat(node.execute(add("bob", 1)).getCode()).isEqualTo(ResultCode.OK);

    Reply late = node.calls().execute(attempt);

    assertThat(late.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(late.getClusterTimeMillis()).isGreaterThan(attempt.getSentMillis() + 600_000);
    assertThat(cashOfAlice()).isEqualTo(1_00);
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, -1, Long.MAX_VALUE})
  void anAbsurdTimestampIsRefused(long sentMillis) {
    assertThat(node.calls().execute(deposit(sentMillis)).getCode())
        .isEqualTo(ResultCode.UNAVAILABLE);
  }

  @Test
  void aClientWhoseClockIsOffCorrectsItsTimestamps() {
    clock.skip(Duration.ofDays(1).toMillis());
    try (RialtoClient client = RialtoClient.connect(ClientOptions.of(List.of(node.endpoint)))) {
      CommandResult result = client.request("deposit", add("alice", 1_00)).join();

      assertThat(result.kind()).isEqualTo(CommandResult.Kind.DONE);
      assertThat(result.attempts()).isGreaterThan(1);
    }
    assertThat(cashOfAlice()).isEqualTo(1_00);
  }

  private static ExecuteRequest deposit(long sentMillis) {
    return ExecuteRequest.newBuilder()
        .setRequestId("deposit")
        .setCommand(add("alice", 1_00))
        .setSentMillis(sentMillis)
        .build();
  }

  private long cashOfAlice() {
    return node.calls()
        .summary(SummaryRequest.newBuilder().setUser("alice").build())
        .getSummary()
        .getCashCents();
  }
}
