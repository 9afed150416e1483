package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Futures;
import io.grpc.Channel;
import io.rialto.client.sdk.Commands;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.trading.TestCallRules;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.access.AcceptInvitationRequest;
import io.rialto.proto.access.CreateInvitationRequest;
import io.rialto.proto.access.InvitationReply;
import io.rialto.proto.access.InvitationsGrpc;
import io.rialto.proto.access.ListInvitationsRequest;
import io.rialto.proto.access.RevokeInvitationRequest;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InvitationsTest {
  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

  private static InvitationsGrpc.InvitationsBlockingStub stub(Channel caller) {
    return InvitationsGrpc.newBlockingStub(caller).withDeadlineAfter(PATIENCE);
  }

  private static InvitationReply create(Channel caller, int seats, long lifeMillis) {
    return stub(caller)
        .createInvitation(
            CreateInvitationRequest.newBuilder().setSeats(seats).setLifeMillis(lifeMillis).build());
  }

  private static InvitationReply revoke(Channel caller, String id) {
    return stub(caller).revokeInvitation(RevokeInvitationRequest.newBuilder().setId(id).build());
  }

  private static AcceptInvitationRequest acceptance(String secret, String user) {
    return AcceptInvitationRequest.newBuilder()
        .setSecret(secret)
        .setUser(user)
        .setPassword("a long password")
        .build();
  }

  private static InvitationReply accept(TestNode node, String secret, String user) {
    return stub(node.channel).acceptInvitation(acceptance(secret, user));
  }

  @Test
  void theLastSeatGoesToOneAndBadRequestsStayOutOfTheLog() {
    try (TestNode node = new TestNode()) {
      Channel root = new Callers(node.channel).root;
      InvitationReply made = create(root, 1, DAY_MILLIS);
      String id = made.getInvitation().getId();

      assertThat(
              List.of(
                  create(root, 0, DAY_MILLIS),
                  create(root, 10_001, DAY_MILLIS),
                  create(root, 1, 59_999),
                  create(root, 1, 365 * DAY_MILLIS + 1),
                  revoke(root, ""),
                  accept(node, made.getSecret(), ""),
                  accept(node, made.getSecret(), "@file"),
                  accept(node, made.getSecret(), "--help"),
                  accept(node, made.getSecret(), "prove-001")))
          .extracting(InvitationReply::getCode)
          .containsOnly(ResultCode.INVALID_ARGUMENT);
      assertThat(
              List.of(
                  accept(node, "", "stranger"),
                  accept(node, id, "stranger"),
                  revoke(root, "0".repeat(12))))
          .extracting(InvitationReply::getReason)
          .containsOnly("UNKNOWN_INVITATION");

      var anybody = InvitationsGrpc.newFutureStub(node.channel).withDeadlineAfter(PATIENCE);
      var rivals =
          Stream.of("alice", "bob", "carol")
              .map(user -> anybody.acceptInvitation(acceptance(made.getSecret(), user)))
              .toList();
      assertThat(Futures.getUnchecked(Futures.allAsList(rivals)))
          .extracting(InvitationReply::getReason)
          .containsExactlyInAnyOrder("", "INVITATION_FULL", "INVITATION_FULL");

      assertThat(
              stub(root)
                  .listInvitations(ListInvitationsRequest.getDefaultInstance())
                  .getInvitationsList())
          .containsExactly(
              made.getInvitation().toBuilder().setSeatsTaken(1).setStatus("full").build());
      assertThat(List.of(revoke(root, id), revoke(root, id)))
          .extracting(reply -> reply.getInvitation().getStatus())
          .containsOnly("revoked");
      assertThat(node.machine.log().toString())
          .contains(id)
          .doesNotContain(made.getSecret(), "stranger");
    }
  }

  @Test
  void anInvitationSurvivesARestartAndEndsWithARestore() {
    HostedTrading trading = new HostedTrading(TestCallRules.TRADING);
    List<LogEntry> log;
    String secret;
    try (TestNode node = new TestNode(trading, List.of())) {
      secret = create(node.channel, 1, DAY_MILLIS).getSecret();
      log = List.copyOf(node.machine.log());
    }
    try (TestNode restarted = new TestNode(trading, log)) {
      assertThat(accept(restarted, secret, "alice").getCode()).isEqualTo(ResultCode.OK);
    }
    try (TestNode restored =
        new TestNode("n1", new ConcurrentHashMap<>(), NodeClock.SYSTEM, log, 4711)) {
      await().atMost(PATIENCE).until(() -> restored.machine.standing().clusterLife() == 4711);
      assertThat(accept(restored, secret, "alice").getReason()).isEqualTo("INVITATION_REVOKED");
    }
  }

  @Test
  void aNameUnderWhichOldFormatsAuditedIsFreeUnlessTheAuditLogHasIt() {
    try (TestNode node = new TestNode()) {
      node.execute(TestNode.quote("ranking", "ABC"));
      node.execute(Commands.call("admin", HaltSymbolRequest.newBuilder().setSymbol("ABC").build()));
      String secret = create(node.channel, 5, DAY_MILLIS).getSecret();

      assertThat(accept(node, secret, "ranking").getMessage()).contains("is reserved");
      assertThat(accept(node, secret, "admin").getCode()).isEqualTo(ResultCode.OK);
    }
  }

  private static InvitationReply check(TestNode node, String secret) {
    return stub(node.channel)
        .acceptInvitation(
            AcceptInvitationRequest.newBuilder().setSecret(secret).setCheckOnly(true).build());
  }

  @Test
  void aCheckTakesNoSeatAndTellsOnlyWhyAnInvitationAdmitsNobody() {
    try (TestNode node = new TestNode()) {
      Channel root = new Callers(node.channel).root;
      InvitationReply made = create(root, 1, DAY_MILLIS);
      String secret = made.getSecret();
      String id = made.getInvitation().getId();

      assertThat(check(node, secret)).isEqualTo(InvitationReply.getDefaultInstance());
      assertThat(check(node, id).getReason()).isEqualTo("UNKNOWN_INVITATION");
      assertThat(
              stub(node.channel)
                  .acceptInvitation(
                      acceptance(secret, "bob").toBuilder().setCheckOnly(true).build())
                  .getCode())
          .isEqualTo(ResultCode.INVALID_ARGUMENT);
      assertThat(accept(node, secret, "alice").getCode()).isEqualTo(ResultCode.OK);
      assertThat(check(node, secret).getReason()).isEqualTo("INVITATION_FULL");
      revoke(root, id);
      assertThat(check(node, secret).getReason()).isEqualTo("INVITATION_REVOKED");
    }
  }
}
