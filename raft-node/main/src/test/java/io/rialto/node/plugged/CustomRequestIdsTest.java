package io.rialto.node.plugged;

import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.statemachine.TargetFormat;
import io.rialto.proto.shape.RequestIds;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The request ids of a custom state machine, in storage format 11. */
@Isolated("sets a system property")
class CustomRequestIdsTest {
  @BeforeEach
  void selectFormat() {
    System.setProperty(TargetFormat.PROPERTY, "11");
  }

  @AfterEach
  void forgetFormat() {
    System.clearProperty(TargetFormat.PROPERTY);
  }

  @Test
  void idsLastThirtyDaysUnlessTheServiceChooses() {
    assertThat(retentionOf(Board.plugged(1))).isEqualTo(Duration.ofDays(30));
    assertThat(retentionOf(new Plugged(new Mailbox()))).isEqualTo(Duration.ofDays(30));
    assertThat(retentionOf(retaining(3_600_000))).isEqualTo(Duration.ofHours(1));
  }

  @ParameterizedTest
  @ValueSource(longs = {599_999, 3_650 * 86_400_000L + 1})
  void aServiceWithARetentionOutOfRangeIsRefused(long millis) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> retaining(millis))
        .withMessageContaining("10 minutes to 3650 days");
  }

  /** The board finds the second note invalid, which an earlier jar may not have. */
  @ParameterizedTest
  @ValueSource(strings = {"a", "timeless"})
  void anIdThatIsTooOldHasAnUnknownOutcome(String note) {
    try (TestNode node = new TestNode(Board.plugged(1), List.of())) {
      node.execute(pin("first"));
      String id = RequestIds.dated(System.currentTimeMillis() - 3_600_000);

      Reply reply =
          node.calls()
              .execute(ExecuteRequest.newBuilder().setRequestId(id).setCommand(pin(note)).build());

      assertThat(reply.getCode()).isEqualTo(ResultCode.UNKNOWN_OUTCOME);
      assertThat(reply.getReason()).isEqualTo(RequestIds.TOO_OLD);
    }
  }

  private static Plugged retaining(long millis) {
    return new Plugged(
        new Mailbox() {
          @Override
          public long requestIdRetentionMillis() {
            return millis;
          }
        });
  }

  /** Also shows that the cluster takes an id that the SDK draws. */
  private static Duration retentionOf(Plugged service) {
    try (TestNode node = new TestNode(service, List.of());
        RialtoClient client = RialtoClient.connect(ClientOptions.of(List.of(node.endpoint)))) {
      assertThat(client.request("", pin("a")).join().kind()).isEqualTo(CommandResult.Kind.DONE);
      return Duration.ofMillis(node.machine.standing().requestRetentionMillis());
    }
  }
}
