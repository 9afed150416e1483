package io.rialto.node.ingress.methods;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.forwarding.Forwarding;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.TradingGrpc;
import java.io.InputStream;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * A call of Execute or Query as its guarded handler sees it. It shares the connection and the
 * deadline of the caller's own call, but sends nothing there: a response header would commit the
 * client to this attempt, and gRPC would no longer retry.
 */
final class EnvelopeCall extends ServerCall<InputStream, InputStream> {
  private static final Metadata.Key<String> TIMED_OUT = RequestHeaders.key("rialto-timed-out");

  private final ServerMethodDefinition<InputStream, InputStream> method;
  private final ServerCall<?, ?> outer;
  private final Translation translation;
  private final IntConsumer demand;
  private final Consumer<Outcome> whenClosed;

  // Guarded by this.
  private final Metadata toCaller = new Metadata();
  private Reply reply;
  private boolean isClosed;

  /**
   * @param demand told when the handler is ready for its request
   * @param whenClosed told once, on any thread
   */
  EnvelopeCall(
      ServerMethodDefinition<InputStream, InputStream> method,
      ServerCall<?, ?> outer,
      Translation translation,
      IntConsumer demand,
      Consumer<Outcome> whenClosed) {
    this.method = method;
    this.outer = outer;
    this.translation = translation;
    this.demand = demand;
    this.whenClosed = whenClosed;
  }

  Listener<InputStream> start() {
    return method.getServerCallHandler().startCall(this, translation.headers().credentials());
  }

  /** A handler asks for its request in the context that authentication has made. */
  @Override
  public void request(int messages) {
    translation.authenticated(Authentication.identity());
    demand.accept(messages);
  }

  @Override
  public synchronized void sendHeaders(Metadata headers) {
    String leader = headers.get(Forwarding.LEADER);
    if (leader != null && !toCaller.containsKey(Forwarding.LEADER)) {
      toCaller.put(Forwarding.LEADER, leader);
    }
  }

  /** gRPC's marshaller hands back the message that a handler has given it, without parsing. */
  @Override
  public synchronized void sendMessage(InputStream message) {
    reply =
        translation.isCommand()
            ? TradingGrpc.getExecuteMethod().parseResponse(message)
            : asReply(TradingGrpc.getQueryMethod().parseResponse(message));
  }

  private Reply asReply(QueryReply answer) {
    if (answer.getTimedOut()) {
      toCaller.put(TIMED_OUT, "true");
    }
    return Reply.newBuilder()
        .setCodeValue(answer.getCodeValue())
        .setMessage(answer.getMessage())
        .setReason(answer.getReason())
        .setLogIndex(answer.getLogIndex())
        .setRetryAfterMillis(answer.getRetryAfterMillis())
        .setBody(answer.getBody())
        .build();
  }

  @Override
  public void close(Status status, Metadata trailers) {
    Outcome outcome;
    synchronized (this) {
      if (isClosed) {
        return;
      }
      isClosed = true;
      sendHeaders(trailers);
      outcome =
          reply == null
              ? withoutReply(status)
              : Outcome.of(translation.explained(reply), toCaller, translation);
    }
    whenClosed.accept(outcome);
  }

  /** A connection to the leader that breaks can end a forwarded call with any of these. */
  private Outcome withoutReply(Status status) {
    boolean isLost =
        switch (status.getCode()) {
          case OK, UNAVAILABLE, UNKNOWN, CANCELLED -> true;
          case INTERNAL -> toCaller.containsKey(Forwarding.LEADER);
          default -> false;
        };
    if (!isLost) {
      return Outcome.ofFailure(status);
    }
    String why = "no reply came: " + status.getCode() + ", " + status.getDescription();
    Refusal lost = translation.isCommand() ? Refusal.unknown(why) : Refusal.unavailable(why);
    return Outcome.of(Replies.reply(lost), toCaller, translation);
  }

  @Override
  public boolean isCancelled() {
    return outer.isCancelled();
  }

  @Override
  public Attributes getAttributes() {
    return outer.getAttributes();
  }

  @Override
  public MethodDescriptor<InputStream, InputStream> getMethodDescriptor() {
    return method.getMethodDescriptor();
  }
}
