package io.rialto.node.ingress.call;

import com.google.protobuf.MessageLite;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.TradingGrpc;
import java.util.Map;

/**
 * Replaces a large reply with a refusal while its connection has used its share of the {@code
 * UnsentReplies}. Only the reply shows its size, so the call has run by then; its repetitions need
 * not. It also sees the calls of a batch, and forwarded ones.
 */
public final class LargeReplies implements ServerInterceptor {
  private static final Context.Key<BoundedCall<?, ?>> CALL = Context.key("rialto-bounded-call");

  private record Bound(long nodeBytesMax, Refusal refusal) {}

  private static final Bound READ =
      new Bound(
          IngressLimits.UNSENT_READ_BYTES_MAX,
          Refusal.overloaded("too many bytes of replies wait to be sent on this node"));

  /** The command may have been applied. Reads cannot use up its room. */
  private static final Bound COMMAND =
      new Bound(
          IngressLimits.UNSENT_BYTES_MAX,
          Refusal.unknown("the result was dropped: too many bytes of replies wait to be sent"));

  private static final Map<String, Bound> BOUNDS =
      Map.of(
          TradingGrpc.getQueryMethod().getFullMethodName(), READ,
          TradingGrpc.getSummaryMethod().getFullMethodName(), READ,
          TradingGrpc.getExecuteMethod().getFullMethodName(), COMMAND,
          TradingGrpc.getResolveMethod().getFullMethodName(), COMMAND);

  private final Refusals refusals;

  public LargeReplies(Refusals refusals) {
    this.refusals = refusals;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Bound bound = BOUNDS.get(call.getMethodDescriptor().getFullMethodName());
    if (bound == null) {
      return next.startCall(call, headers);
    }
    BoundedCall<Q, R> bounded = new BoundedCall<>(call, bound);
    return Contexts.interceptCall(
        Context.current().withValue(CALL, bounded), bounded, headers, next);
  }

  /**
   * To be asked before a query or summary runs, or retries would spend the CPU on replies that are
   * dropped.
   *
   * @param caller the context of its call
   * @return null unless the same query was refused on this connection, which still has no room
   */
  public static Refusal refusalBeforeRun(Context caller, MessageLite query) {
    BoundedCall<?, ?> call = CALL.get(caller);
    return call == null ? null : call.refusalBeforeRun(query);
  }

  /** The same bound for a command that a {@code CommandPass} has admitted. */
  public static Reply bounded(Reply reply, ServerCall<?, ?> batch, Refusals refusals) {
    return admit(reply, batch, COMMAND, refusals) ? reply : Replies.reply(COMMAND.refusal());
  }

  /** Returns whether the reply may be sent, and counts a refusal. */
  private static boolean admit(
      MessageLite reply, ServerCall<?, ?> call, Bound bound, Refusals refusals) {
    boolean isSmall = reply.getSerializedSize() <= IngressLimits.SMALL_REPLY_BYTES_MAX;
    // A cancelled call is counted no more, but a blocked socket would still hold its reply.
    if (isSmall || (!call.isCancelled() && Backlog.of(call).hasRoomBelow(bound.nodeBytesMax()))) {
      return true;
    }
    if (!call.isCancelled()) {
      refusals.count(bound.refusal().code());
    }
    return false;
  }

  private final class BoundedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final Bound bound;

    /** Null unless it is a read that has run here. */
    private volatile MessageLite query;

    BoundedCall(ServerCall<Q, R> call, Bound bound) {
      super(call);
      this.bound = bound;
    }

    Refusal refusalBeforeRun(MessageLite asked) {
      query = asked;
      Backlog backlog = Backlog.of(this);
      if (backlog.hasRoomBelow(bound.nodeBytesMax()) || !backlog.wasRefused(asked)) {
        return null;
      }
      refusals.count(bound.refusal().code());
      return bound.refusal();
    }

    @Override
    public void sendMessage(R reply) {
      if (admit((MessageLite) reply, this, bound, refusals)) {
        super.sendMessage(reply);
        return;
      }
      if (query != null) {
        Backlog.of(this).refused(query);
      }
      super.sendMessage(Failures.answer(getMethodDescriptor(), bound.refusal()).orElseThrow());
    }
  }
}
