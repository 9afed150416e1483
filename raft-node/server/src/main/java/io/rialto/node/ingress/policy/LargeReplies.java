package io.rialto.node.ingress.policy;

import com.google.protobuf.MessageLite;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.rialto.node.ingress.Failures;
import io.rialto.node.ops.Limits;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.TradingGrpc;
import java.util.Map;

/**
 * Replaces a large reply with a refusal while its connection has used its share of the {@link
 * UnsentReplies}. Only the reply shows its size, so the call has run by then. It also sees the
 * calls of a batch, and forwarded ones.
 */
final class LargeReplies implements ServerInterceptor {
  private record Bound(long nodeBytesMax, Refusal refusal) {}

  private static final Bound READ =
      new Bound(
          Limits.UNSENT_READ_BYTES_MAX,
          Refusal.overloaded("too many bytes of replies wait to be sent on this node"));

  /** The command may have been applied. Reads cannot use up its room. */
  private static final Bound COMMAND =
      new Bound(
          Limits.UNSENT_BYTES_MAX,
          Refusal.unknown("the result was dropped: too many bytes of replies wait to be sent"));

  private static final Map<String, Bound> BOUNDS =
      Map.of(
          TradingGrpc.getQueryMethod().getFullMethodName(), READ,
          TradingGrpc.getSummaryMethod().getFullMethodName(), READ,
          TradingGrpc.getExecuteMethod().getFullMethodName(), COMMAND,
          TradingGrpc.getResolveMethod().getFullMethodName(), COMMAND);

  private final Refusals refusals;

  LargeReplies(Refusals refusals) {
    this.refusals = refusals;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Bound bound = BOUNDS.get(call.getMethodDescriptor().getFullMethodName());
    return next.startCall(bound == null ? call : new BoundedCall<>(call, bound), headers);
  }

  private final class BoundedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final Bound bound;

    BoundedCall(ServerCall<Q, R> call, Bound bound) {
      super(call);
      this.bound = bound;
    }

    @Override
    public void sendMessage(R reply) {
      boolean isSmall = ((MessageLite) reply).getSerializedSize() <= Limits.SMALL_REPLY_BYTES_MAX;
      // A cancelled call is counted no more, but a blocked socket would still hold its reply.
      if (isSmall || (!isCancelled() && Backlog.of(this).hasRoomBelow(bound.nodeBytesMax()))) {
        super.sendMessage(reply);
        return;
      }
      if (!isCancelled()) {
        refusals.count(bound.refusal().code());
      }
      super.sendMessage(Failures.answer(getMethodDescriptor(), bound.refusal()).orElseThrow());
    }
  }
}
