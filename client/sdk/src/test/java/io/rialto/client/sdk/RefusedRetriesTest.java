package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.CommandResult.Kind;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A retry that is turned away says nothing of the attempt before it. */
@Tag("P6")
@Execution(ExecutionMode.CONCURRENT)
class RefusedRetriesTest {

  private final ScriptedLog log = new ScriptedLog();
  private ScriptedNode node;
  private RialtoClient client;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(log);
    client = new VirtualClients(node).connect(ClientOptions.of(List.of(node.endpoint())));
  }

  @AfterEach
  void stop() {
    client.abort();
    node.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_LOGGED_IN", "PERMISSION_DENIED", "INVALID_ARGUMENT"})
  void aCommandIsUnknownUntilAResolveIsLetIn(ResultCode code) throws GeneralSecurityException {
    node.script =
        command ->
            log.applied().isEmpty() ? ScriptedNode.APPLY_AND_BREAK : ScriptedNode.answer(code);

    CommandResult result = client.execute(commandRefusedWith(code));

    assertThat(result.kind()).isEqualTo(Kind.UNKNOWN);
    assertThat(result.reply().getMessage()).contains(code.name());
    node.refusal = () -> ScriptedLog.refusal(ResultCode.NOT_LOGGED_IN);
    assertThat(client.resolve(result.session(), result.sequence()).join().kind())
        .isEqualTo(Kind.UNKNOWN);
    node.refusal = () -> null;
    assertThat(client.resolve(result.session(), result.sequence()).join().kind())
        .isEqualTo(Kind.DONE);
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_LOGGED_IN", "PERMISSION_DENIED", "INVALID_ARGUMENT"})
  void aRequestIsRejectedOnlyAtItsFirstAttempt(ResultCode code) throws GeneralSecurityException {
    node.refusal =
        () -> ScriptedLog.refusal(node.requests.size() == 1 ? ResultCode.UNKNOWN_OUTCOME : code);

    assertThat(client.request("retried", commandRefusedWith(code)).join().kind())
        .isEqualTo(Kind.UNKNOWN);
    assertThat(client.request("fresh", commandRefusedWith(code)).join().kind())
        .isEqualTo(Kind.REJECTED);
  }

  @Test
  void aRequestThatANewJarCannotTakeMayHaveBeenAppliedByTheOldOne() {
    node.refusal =
        () ->
            ScriptedLog.refusal(
                node.requests.size() == 1
                    ? ResultCode.UNKNOWN_OUTCOME
                    : ResultCode.INVALID_ARGUMENT);
    Command custom = Commands.call("alice", Reply.getDefaultInstance());

    assertThat(client.request("retried", custom).join().kind()).isEqualTo(Kind.UNKNOWN);
    assertThat(client.request("fresh", custom).join().kind()).isEqualTo(Kind.REJECTED);
  }

  @Test
  void anOversizedCallOfTradingIsRejectedUnsent() {
    Command large =
        Commands.call("alice", MakeTransferRequest.newBuilder().setMemo("x".repeat(3_000)).build());

    assertThat(client.request("large", large).join().kind()).isEqualTo(Kind.REJECTED);
    assertThat(node.requests).isEmpty();
  }

  @Test
  void aRequestWithoutAnIdIsRetriedUnderOne() {
    node.refusal =
        () -> node.requests.size() == 1 ? ScriptedLog.refusal(ResultCode.UNKNOWN_OUTCOME) : null;

    assertThat(client.request("", Commands.add("alice", 1)).join().kind()).isEqualTo(Kind.DONE);
    assertThat(node.requests.get(1).getRequestId())
        .isNotEmpty()
        .isEqualTo(node.requests.get(0).getRequestId());
  }

  @Test
  void aRequestIsNotRepeatedWhileAnAttemptFromAFastClockCouldOutliveItsId() {
    Reply anHourEarlier =
        ScriptedLog.refusal(ResultCode.UNAVAILABLE).toBuilder()
            .setClusterTimeMillis(-3_600_000)
            .build();
    node.refusal =
        () ->
            switch (node.requests.size()) {
              case 1 -> ScriptedLog.refusal(ResultCode.UNKNOWN_OUTCOME);
              case 2 -> anHourEarlier;
              default -> null;
            };

    assertThat(client.request("held", Commands.add("alice", 1)).join().kind())
        .isEqualTo(Kind.UNKNOWN);
    assertThat(log.applied()).isEmpty();
  }

  private static Command commandRefusedWith(ResultCode code) throws GeneralSecurityException {
    Command add = Commands.add("alice", 1);
    return code == ResultCode.INVALID_ARGUMENT
        ? Commands.fact(
            "alice", add, 1, KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate())
        : add;
  }
}
