package io.rialto.node.ingress.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rialto.metrics.GrpcConnections;
import io.rialto.node.ingress.policy.UnsentReplies;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What would take hundreds of megabytes, or a blocked socket, over a real connection. */
class BacklogTest {
  private final UnsentReplies unsent = new UnsentReplies(() -> 0);

  @Test
  void beyondTheNodesBoundTheLargestBacklogLosesItsConnection() {
    Socket large = new Socket();
    Socket small = new Socket();
    large.backlog.add("call", IngressLimits.UNSENT_BYTES_MAX);
    small.backlog.add("call", 1);

    large.runPendingTasks();
    small.runPendingTasks();

    assertThat(large.isOpen()).isFalse();
    assertThat(small.isOpen()).isTrue();
    assertThat(unsent.bytes()).isOne();
  }

  @Test
  void aCancelledCallCountsUntilTheSocketTakesBytesAgain() {
    Socket socket = new Socket();
    socket.isBlocked = true;
    socket.backlog.add("call", 100);

    socket.backlog.removeWhenFlushed("call");
    socket.runPendingTasks();
    assertThat(unsent.bytes()).isEqualTo(100);

    socket.isBlocked = false;
    socket.flush();
    assertThat(unsent.bytes()).isZero();
  }

  @Test
  void aCommandsLargeResultOutranksReadsAndIsNeverCalledARetry() {
    Socket socket = new Socket();
    new Socket().backlog.add("reads", IngressLimits.UNSENT_READ_BYTES_MAX);
    assertThat(largeResultOn(socket).getCode()).isEqualTo(ResultCode.OK);

    socket.backlog.add("results", IngressLimits.UNSENT_BYTES_MAX / 4);
    assertThat(largeResultOn(socket).getCode()).isEqualTo(ResultCode.UNKNOWN_OUTCOME);
  }

  private static Reply largeResultOn(Socket socket) {
    ByteString body = ByteString.copyFrom(new byte[IngressLimits.SMALL_REPLY_BYTES_MAX]);
    Execute execute = new Execute(socket.attributes);
    new LargeReplies(new Refusals())
        .interceptCall(
            execute,
            new Metadata(),
            (call, headers) -> {
              call.sendMessage(Reply.newBuilder().setCode(ResultCode.OK).setBody(body).build());
              return new ServerCall.Listener<>() {};
            });
    return execute.replies.get(0);
  }

  private final class Socket extends EmbeddedChannel {
    final Attributes attributes =
        unsent.transportReady(Attributes.newBuilder().set(GrpcConnections.CHANNEL, this).build());
    final Backlog backlog = attributes.get(Backlog.KEY);
    boolean isBlocked;

    Socket() {
      super(new ChannelInboundHandlerAdapter());
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer queued) throws Exception {
      if (!isBlocked) {
        super.doWrite(queued);
      }
    }
  }

  private static final class Execute extends ServerCall<ExecuteRequest, Reply> {
    final List<Reply> replies = new ArrayList<>();
    private final Attributes attributes;

    Execute(Attributes attributes) {
      this.attributes = attributes;
    }

    @Override
    public void request(int messages) {}

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void sendMessage(Reply reply) {
      replies.add(reply);
    }

    @Override
    public void close(Status status, Metadata trailers) {}

    @Override
    public boolean isCancelled() {
      return false;
    }

    @Override
    public Attributes getAttributes() {
      return attributes;
    }

    @Override
    public MethodDescriptor<ExecuteRequest, Reply> getMethodDescriptor() {
      return TradingGrpc.getExecuteMethod();
    }
  }
}
