package io.rialto.client.console.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.rialto.client.console.ops.Refusals;
import io.rialto.client.console.web.PageCalls.Answer;
import io.rialto.client.console.web.PageCalls.Question;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.ReadPreference;
import io.rialto.proto.access.AcceptInvitationRequest;
import io.rialto.proto.access.InvitationReply;
import io.rialto.proto.access.InvitationsGrpc;
import io.rialto.proto.trading.ResultCode;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;

@Timeout(60)
class InvitationSecretTest {
  private static final String PASSWORD = " pass word\n";
  private static final Question PASTED =
      new Question(
          JsonNodeFactory.instance
              .objectNode()
              .put("secret", "\ufeff s3cret\r\n")
              .put("user", "alice")
              .put("password", PASSWORD),
          "t0ken",
          "127.0.0.1");

  private final List<AcceptInvitationRequest> requests = new CopyOnWriteArrayList<>();

  @Test
  void aPastedSecretIsStrippedWhenCheckedAndWhenAcceptedAndThePasswordIsNot(@TempDir Path folder)
      throws Exception {
    Server node =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(new RefusingInvitations())
            .build()
            .start();
    try (Visitors visitors =
        new Visitors(
            ClientOptions.of(List.of("127.0.0.1:" + node.getPort())), ReadPreference.VOTERS)) {
      AccessCalls access =
          new AccessCalls(
              visitors,
              folder.resolve("marker"),
              false,
              new Refusals(),
              new KnownBrowsers(text -> "x"));
      for (String call : List.of("check-invitation", "join")) {
        access.all().get(call).answer(PASTED).join();
      }
    } finally {
      node.shutdownNow();
    }

    assertThat(requests)
        .extracting(AcceptInvitationRequest::getSecret, AcceptInvitationRequest::getPassword)
        .containsExactly(tuple("s3cret", ""), tuple("s3cret", PASSWORD));
  }

  @Test
  void questionsAndAnswersDoNotPrintTheirSecrets() {
    assertThat(PASTED + " " + new Answer(PASTED.body(), PASTED.token(), 1))
        .doesNotContain("s3cret", "pass word", "t0ken");
  }

  private final class RefusingInvitations extends InvitationsGrpc.InvitationsImplBase {
    @Override
    public void acceptInvitation(
        AcceptInvitationRequest request, StreamObserver<InvitationReply> replies) {
      requests.add(request);
      replies.onNext(InvitationReply.newBuilder().setCode(ResultCode.INVALID_ARGUMENT).build());
      replies.onCompleted();
    }
  }
}
