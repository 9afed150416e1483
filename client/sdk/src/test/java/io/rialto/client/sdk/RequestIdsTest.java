package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.CommandResult.Kind;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.shape.RequestIds;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which ids the client draws, and for how long it repeats one. */
@Tag("P2")
class RequestIdsTest {
  private static final Reply UNKNOWN = ScriptedLog.refusal(ResultCode.UNKNOWN_OUTCOME);
  private static final Reply WRONG_CLOCK =
      ScriptedLog.refusal(ResultCode.UNAVAILABLE).toBuilder()
          .setClusterTimeMillis(1_790_000_000_000L)
          .build();

  private ScriptedNode node;
  private VirtualClients time;
  private Wires wires;
  private RialtoClient client;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    time = new VirtualClients(node);
    ClientOptions options =
        ClientOptions.of(List.of(node.endpoint())).withDeadline(Duration.ofSeconds(1));
    wires = time.wires(options);
    client = new RialtoClient(options, wires);
  }

  @AfterEach
  void stop() {
    client.close();
    node.close();
  }

  @Test
  void aReportOfFormat11WithinNineMinutesLiftsTheStop() {
    endAsUnknown();
    time.suspend(Duration.ofMinutes(8));
    report(Duration.ofDays(30), true);
    time.suspend(Duration.ofDays(26));

    assertThat(send("payment-77").kind()).isEqualTo(Kind.DONE);
  }

  @Test
  void aLaterReportDoesNotBecauseTheIdMayHaveExpiredBeforeTheUpgrade() {
    endAsUnknown();
    time.suspend(Duration.ofMinutes(9));
    report(Duration.ofDays(30), true);

    assertThat(send("payment-77").attempts()).isZero();
  }

  @Test
  void aLongerRetentionReopensNoWindow() {
    report(Duration.ofMinutes(10), true);
    endAsUnknown();
    time.suspend(Duration.ofMinutes(15));
    report(Duration.ofDays(30), true);

    assertThat(send("payment-77").attempts()).isZero();
  }

  @Test
  void theStopFollowsTheReportedRetention() {
    report(Duration.ofDays(30), true);
    endAsUnknown();
    time.suspend(Duration.ofMinutes(55));

    report(Duration.ZERO, false);
    assertThat(client.safeToRepeatFor("payment-77")).as("a node starts").isPositive();
    report(Duration.ofHours(1), true);
    assertThat(client.safeToRepeatFor("payment-77")).isZero();
    report(Duration.ZERO, true);
    assertThat(client.safeToRepeatFor("new")).as("a restore").isEqualTo(Duration.ofMinutes(9));
  }

  @Test
  void theClientLearnsTheRetentionFromANodesStatus() {
    node.status = node.status.toBuilder().setRequestIdRetentionMillis(30 * 86_400_000L).build();
    time.hold();
    new MemberWatch(wires, false).start();

    time.advance(Duration.ofSeconds(10));

    assertThat(client.safeToRepeatFor("payment-77")).isEqualTo(Duration.ofDays(27));
  }

  @Test
  void aDrawnIdIsDatedAgainWhenTheClockIsCorrected() {
    node.refusal = () -> node.requests.size() == 1 ? WRONG_CLOCK : null;

    assertThat(send("").kind()).isEqualTo(Kind.DONE);
    assertThat(node.requests.getLast().getRequestId()).matches("rialto-t179\\d{10}-[0-9a-f]{32}");
  }

  @Test
  void aDrawnIdThatMayHaveBeenAppliedNeverChanges() {
    node.refusal =
        () ->
            switch (node.requests.size()) {
              case 1 -> UNKNOWN;
              case 2 -> WRONG_CLOCK;
              default -> null;
            };

    send("");
    assertThat(node.requests)
        .extracting(ExecuteRequest::getRequestId)
        .hasSize(3)
        .containsOnly(node.requests.getFirst().getRequestId());
  }

  @Test
  void anIdThatIsTooOldEndsAsUnknownAtOnce() {
    node.refusal = () -> UNKNOWN.toBuilder().setReason(RequestIds.TOO_OLD).build();
    String id = RequestIds.dated(1);

    CommandResult result = send(id);

    assertThat(result.kind()).isEqualTo(Kind.UNKNOWN);
    assertThat(result.reply().getReason()).isEqualTo(RequestIds.TOO_OLD);
    assertThat(result.attempts()).isOne();
    assertThat(client.safeToRepeatFor(id)).isZero();
  }

  private void endAsUnknown() {
    node.refusal = () -> UNKNOWN;
    assertThat(send("payment-77").kind()).isEqualTo(Kind.UNKNOWN);
    node.refusal = () -> null;
  }

  private void report(Duration retention, boolean isReady) {
    wires
        .requestRetention()
        .heard(
            NodeStatus.newBuilder()
                .setReady(isReady)
                .setRequestIdRetentionMillis(retention.toMillis())
                .build());
  }

  private CommandResult send(String id) {
    return client.request(id, Commands.add("alice", 1)).join();
  }
}
