package io.rialto.node.raft.safety;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import java.util.function.BooleanSupplier;

/**
 * Applies the {@link Network}'s faults to the client port of one run of a node. Partitions affect
 * the calls between nodes. Clients reach every node, also a deposed leader, but lose replies.
 */
record ClientPort(Network network, String id, BooleanSupplier isAlive)
    implements ClientInterceptor, ServerInterceptor {
  private static final Metadata.Key<String> CALLER =
      Metadata.Key.of("test-caller", Metadata.ASCII_STRING_MARSHALLER);
  private static final String CRASHED = "crashed";
  private static final Status RESET = Status.UNAVAILABLE.withDescription("injected reset");

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    Metadata caller = new Metadata();
    caller.put(CALLER, isAlive.getAsBoolean() ? id : CRASHED);
    return MetadataUtils.newAttachHeadersInterceptor(caller).interceptCall(method, options, next);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    String caller = headers.get(CALLER);
    headers.discardAll(CALLER);
    if (!isAlive.getAsBoolean()
        || CRASHED.equals(caller)
        || (caller != null && network.isCut(caller, id))) {
      call.close(RESET, new Metadata());
      return new ServerCall.Listener<>() {};
    }
    return next.startCall(
        new Replies<>(
            call,
            () ->
                !isAlive.getAsBoolean()
                    || network.strikes()
                    || (caller != null && network.isCut(id, caller))),
        headers);
  }

  /** The first reply that is lost resets the call. */
  private static final class Replies<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final BooleanSupplier isLost;
    private boolean isClosed;

    Replies(ServerCall<Q, R> call, BooleanSupplier isLost) {
      super(call);
      this.isLost = isLost;
    }

    @Override
    public synchronized void sendMessage(R reply) {
      if (isLost.getAsBoolean()) {
        close(RESET, new Metadata());
      } else if (!isClosed) {
        super.sendMessage(reply);
      }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      if (!isClosed) {
        isClosed = true;
        super.close(status, trailers);
      }
    }
  }
}
