package io.rialto.node.ingress.auth;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.rialto.node.access.Token;
import io.rialto.node.ingress.TestClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.ListUsersRequest;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.shape.SecretText;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tokens that a node has not seen yet, or not for a while. */
class AuthenticationTest {
  private static final String PASSWORD = "correct horse battery";
  private static final TestClock CLOCK = new TestClock();

  private static TestNode leader;
  private static Token root;

  @BeforeAll
  static void enableAuthentication() {
    leader =
        new TestNode("n1", new ConcurrentHashMap<>(), CLOCK, TestNode.logOf(Chassis.NEWEST_FORM));
    assertThat(leader.execute(TestNode.add("alice", 5)).getCode()).isEqualTo(ResultCode.OK);
    AccessGrpc.AccessBlockingStub access = AccessGrpc.newBlockingStub(leader.channel);
    access.close(CloseRequest.newBuilder().setUser("root").setPassword(PASSWORD).build());
    root =
        Token.parse(
            access
                .logIn(LogInRequest.newBuilder().setUser("root").setPassword(PASSWORD).build())
                .getToken());
  }

  @AfterAll
  static void stop() {
    leader.close();
  }

  @Test
  void theSchemeMayBeInLowerCase() throws Exception {
    Metadata header = new Metadata();
    header.put(Authentication.AUTHORIZATION, "bearer " + root.text());
    SummaryReply reply =
        leader
            .futures()
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(header))
            .summary(SummaryRequest.newBuilder().setUser("alice").build())
            .get();

    assertThat(reply.getCode()).isEqualTo(ResultCode.OK);
  }

  @Test
  void aLeaderServesNoTokenFromBeyondItsLog() throws Exception {
    requireNotHeardOf(read(leader, fromBeyondTheLog()).get());
  }

  @Test
  void theStandInForAMissingTokenIsRefusedAlsoWhileAuthenticationIsDisabled() throws Exception {
    Metadata header = new Metadata();
    header.put(Authentication.AUTHORIZATION, "Bearer " + SecretText.NO_LOGIN);
    try (TestNode open =
        new TestNode("n1", new ConcurrentHashMap<>(), CLOCK, TestNode.logOf(Chassis.NEWEST_FORM))) {
      SummaryReply reply =
          open.futures()
              .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(header))
              .summary(SummaryRequest.newBuilder().setUser("alice").build())
              .get();

      assertThat(reply.getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
      assertThat(reply.getMessage()).contains("authentication is required");
    }
  }

  @Tag("full")
  @Test
  void aFollowerThatWaitsInVainForALoginDoesNotServeIt() throws Exception {
    try (TestNode follower =
        new TestNode("n2", new ConcurrentHashMap<>(), CLOCK, leader.machine.log())) {
      follower.machine.elect(null, false);

      requireNotHeardOf(read(follower, fromBeyondTheLog()).get());
      assertThat(read(follower, root).get().getCode()).isEqualTo(ResultCode.OK);
    }
  }

  @Test
  void eachUseAfterAPauseIsRecorded() {
    for (int pause = 0; pause < 2; pause++) {
      long before = lastUsedMillis();
      CLOCK.skip(ChassisLimits.LOG_IN_USE_MILLIS + 1_000);

      await()
          .atMost(PATIENCE)
          .until(() -> lastUsedMillis() >= before + ChassisLimits.LOG_IN_USE_MILLIS);
    }
  }

  private static long lastUsedMillis() {
    return AccessGrpc.newBlockingStub(leader.channel)
        .withInterceptors(bearing(root))
        .listUsers(ListUsersRequest.getDefaultInstance())
        .next()
        .getLastUsedMillis();
  }

  private static Token fromBeyondTheLog() {
    return new Token(root.life(), root.logIndex() + 1_000_000, root.secret(), root.user());
  }

  private static void requireNotHeardOf(SummaryReply reply) {
    assertThat(reply.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(reply.getMessage()).contains("has not heard of");
    assertThat(reply.hasSummary()).isFalse();
  }

  private static Future<SummaryReply> read(TestNode node, Token token) {
    return node.futures()
        .withInterceptors(bearing(token))
        .summary(
            SummaryRequest.newBuilder().setUser("alice").setConsistency(Consistency.STALE).build());
  }

  private static ClientInterceptor bearing(Token token) {
    Metadata header = new Metadata();
    header.put(Authentication.AUTHORIZATION, "Bearer " + token.text());
    return MetadataUtils.newAttachHeadersInterceptor(header);
  }
}
