package io.rialto.client.sdk;

import static io.rialto.client.sdk.Commands.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.CommandResult.Kind;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.SetPasswordRequest;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Clients that log in by themselves, at a node that asks who they are. */
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class LogInTest {

  private static final String PASSWORD = "nobody guesses this";

  private ScriptedNode node;

  @BeforeEach
  void start() throws IOException {
    node = new ScriptedNode(new ScriptedLog());
    node.guard.password = PASSWORD;
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private ClientOptions options() {
    return ClientOptions.of(List.of(node.endpoint()));
  }

  @Test
  void aClientLogsInWithItsFirstCallAndAgainWhenThatCountsNoMore() {
    VirtualClients virtual = new VirtualClients(node);
    virtual.hold();
    try (RialtoClient client = virtual.connect(options().withLogIn("alice", PASSWORD))) {
      assertThat(client.execute(add("alice", 1)).kind()).isEqualTo(Kind.DONE);
      client.summary("alice", Consistency.STRICT).join();
      assertThat(node.guard.logIns).hasValue(1);

      assertThat(isRenewed(virtual, client)).as("a login that was made just now").isFalse();
      assertThat(isRenewed(virtual, client)).isTrue();
      assertThat(node.guard.logIns).hasValue(2);
    }
  }

  private boolean isRenewed(VirtualClients virtual, RialtoClient client) {
    node.guard.endLogIns();
    List<CompletableFuture<CommandResult>> sent =
        LongStream.rangeClosed(1, 50)
            .mapToObj(cents -> client.submit(add("alice", cents)))
            .toList();
    virtual.advance(Duration.ofSeconds(2));
    return sent.stream().allMatch(result -> result.join().kind() == Kind.DONE)
        && client.summary("alice", Consistency.STRICT).join().getCode() == ResultCode.OK;
  }

  @Test
  void aLoginThatWasRefusedWhileAStreamStoodOpenIsTriedAgainForALaterCommand() {
    VirtualClients virtual = new VirtualClients(node);
    try (RialtoClient client = virtual.connect(options().withLogIn("alice", PASSWORD))) {
      client.execute(add("alice", 1));
      virtual.advance(Duration.ofSeconds(2));
      node.guard.password = "as if the user were disabled";
      node.guard.endLogIns();
      assertThat(client.summary("alice", Consistency.STRICT).join().getCode())
          .isEqualTo(ResultCode.NOT_LOGGED_IN);

      node.guard.password = PASSWORD;
      virtual.advance(Duration.ofSeconds(2));
      assertThat(client.execute(add("alice", 2)).kind()).isEqualTo(Kind.DONE);
    }
  }

  @Test
  void aWrongPasswordIsToldAtOnceAndTriedOnce() {
    try (RialtoClient client =
        new VirtualClients(node).connect(options().withLogIn("alice", "wrong"))) {
      CommandResult result = client.execute(add("alice", 1));

      assertThat(result.kind()).isEqualTo(Kind.REJECTED);
      assertThat(result.reply().getMessage()).contains("WRONG_PASSWORD");
      assertThatThrownBy(() -> client.summaries(Consistency.STRICT, summary -> {}))
          .isInstanceOf(RejectedException.class);
    }
    assertThat(node.guard.logIns.get()).isLessThanOrEqualTo(3);
  }

  @Test
  void whoeverHasOnlyATokenIsToldThatItIsOver() {
    String token;
    try (AccessClient access = AccessClient.connect(options())) {
      token = access.logIn("alice", PASSWORD).getToken();
    }
    try (RialtoClient client = RialtoClient.connect(options().withToken(token))) {
      assertThat(client.execute(add("alice", 1)).kind()).isEqualTo(Kind.DONE);
      node.guard.endLogIns();
      CommandResult result = client.execute(add("alice", 1));
      assertThat(result.reply().getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
    }
  }

  @Test
  void aCommandOnAStreamThatWasRefusedForItsTokenIsNotUnknown() {
    node.guard.password = null;
    node.script = command -> ScriptedNode.BREAK;
    node.breakStatus = Status.UNAUTHENTICATED.withDescription("that login is over");
    try (RialtoClient client = RialtoClient.connect(options().withToken("expired"))) {
      CommandResult result = client.execute(add("alice", 1));
      assertThat(result.kind()).as("%s", result).isEqualTo(Kind.REJECTED);
      assertThat(result.reply().getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
    }
  }

  @Test
  void aChangeWhoseAnswerIsLostIsNotMadeAgain() {
    try (AccessClient access = AccessClient.connect(options())) {
      assertThat(
              access
                  .call(AccessGrpc.getPutUserMethod(), PutUserRequest.getDefaultInstance())
                  .getCode())
          .isEqualTo(ResultCode.UNKNOWN_OUTCOME);
    }
    assertThat(node.guard.changes).hasValue(1);
  }

  @Test
  void secretsAreNotPrinted() {
    assertThat(options().withLogIn("alice", PASSWORD).toString())
        .contains("alice")
        .doesNotContain(PASSWORD);
    assertThat(options().withToken("rialto_secret").toString()).doesNotContain("rialto_secret");
  }

  @Test
  void aTokenFromAFileWorksInAClientAndInAGateway() {
    try (GatewayClient gateway = GatewayClient.connect(options(), ReadPreference.VOTERS)) {
      String saved = "\ufeff" + gateway.access("").logIn("alice", PASSWORD).getToken() + "\r\n";
      assertThat(gateway.userOf(saved).join()).isEqualTo("scripted");
      try (RialtoClient client = new VirtualClients(node).connect(options().withToken(saved))) {
        assertThat(client.execute(add("alice", 1)).kind()).isEqualTo(Kind.DONE);
      }
    }
  }

  @Test
  void aTokenThatNoHeaderCanHoldIsRefusedByAClientAndIsAFailedLoginInAGateway() {
    String bad = "s3cr\net";
    assertThatThrownBy(() -> options().withToken(bad))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("s3cr");
    try (GatewayClient gateway = GatewayClient.connect(options(), ReadPreference.VOTERS)) {
      assertThat(gateway.summary(bad, "alice", Consistency.STRICT).join().getCode())
          .isEqualTo(ResultCode.NOT_LOGGED_IN);
    }
  }

  @Test
  void aCodeIsStrippedAndPasswordsStayExact() {
    String saved = "\ufeffABCD-EFGH\n";
    SetPasswordRequest given =
        SetPasswordRequest.newBuilder()
            .setCode(saved)
            .setOldPassword(saved)
            .setNewPassword(saved)
            .build();
    try (RialtoClient client = new VirtualClients(node).connect(options())) {
      client.access().call(AccessGrpc.getSetPasswordMethod(), given);
    }
    assertThat(node.guard.newPasswords)
        .containsExactly(given.toBuilder().setCode("ABCD-EFGH").build());
    assertThat(options().withLogIn("alice", saved).credentials().password()).isEqualTo(saved);
  }
}
