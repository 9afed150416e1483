package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.rialto.proto.access.CreateInvitationRequest;
import io.rialto.proto.access.CreateLoginLinkRequest;
import io.rialto.proto.access.InvitationReply;
import io.rialto.proto.access.InvitationsGrpc;
import io.rialto.proto.access.LoginLinksGrpc;
import io.rialto.proto.access.RevokeInvitationRequest;
import io.rialto.proto.access.UseLoginLinkRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.roster.ListStudentsRequest;
import io.rialto.proto.roster.PutStudentsRequest;
import io.rialto.proto.roster.RosterGrpc;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** At a node that, like those of 0.4.0, has no class list, login links or groups. */
class BeforeRosterTest {
  private final List<String> revoked = new CopyOnWriteArrayList<>();
  private Server node;
  private AccessClient access;

  private final class Invitations extends InvitationsGrpc.InvitationsImplBase {
    @Override
    public void createInvitation(
        CreateInvitationRequest request, StreamObserver<InvitationReply> out) {
      InvitationReply.Builder reply = InvitationReply.newBuilder().setSecret("secret");
      reply.getInvitationBuilder().setId("id");
      answer(out, reply.build());
    }

    @Override
    public void revokeInvitation(
        RevokeInvitationRequest request, StreamObserver<InvitationReply> out) {
      revoked.add(request.getId());
      answer(out, InvitationReply.getDefaultInstance());
    }
  }

  private static final class Cluster extends ClusterGrpc.ClusterImplBase {
    @Override
    public void status(StatusRequest request, StreamObserver<NodeStatus> out) {
      answer(out, NodeStatus.getDefaultInstance());
    }
  }

  private static <R> void answer(StreamObserver<R> out, R reply) {
    out.onNext(reply);
    out.onCompleted();
  }

  @BeforeEach
  void start() throws IOException {
    node =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(new Invitations())
            .addService(new Cluster())
            .build()
            .start();
    access = AccessClient.connect(ClientOptions.of(List.of("127.0.0.1:" + node.getPort())));
  }

  @AfterEach
  void stop() {
    access.close();
    node.shutdownNow();
  }

  @Test
  void aMissingMethodIsARejectionAndNoUnknownOutcome() {
    assertThat(
            List.of(
                access
                    .call(
                        RosterGrpc.getListStudentsMethod(),
                        ListStudentsRequest.getDefaultInstance())
                    .getReason(),
                access
                    .call(
                        RosterGrpc.getPutStudentsMethod(), PutStudentsRequest.getDefaultInstance())
                    .getReason(),
                access
                    .call(
                        LoginLinksGrpc.getCreateLoginLinkMethod(),
                        CreateLoginLinkRequest.getDefaultInstance())
                    .getReason()))
        .containsOnly("NEEDS_FORMAT_10");
    assertThat(
            access
                .call(
                    LoginLinksGrpc.getUseLoginLinkMethod(),
                    UseLoginLinkRequest.getDefaultInstance())
                .getCode())
        .isEqualTo(ResultCode.WRONG_PASSWORD);
  }

  @Test
  void anInvitationThatHasLostItsGroupIsRevoked() {
    assertThat(invite("").getSecret()).isEqualTo("secret");
    assertThat(revoked).isEmpty();

    InvitationReply refused = invite("Period 3");

    assertThat(refused.getReason()).isEqualTo("NEEDS_FORMAT_10");
    assertThat(refused.getSecret()).isEmpty();
    assertThat(revoked).containsExactly("id");
  }

  private InvitationReply invite(String group) {
    return access.call(
        InvitationsGrpc.getCreateInvitationMethod(),
        CreateInvitationRequest.newBuilder().setGroup(group).build());
  }
}
