package io.rialto.node.ops;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/** Refuses the calls of whoever has not shown a node's certificate. */
final class NodesOnly implements ServerInterceptor {
  private final Transport transport;

  NodesOnly(Transport transport) {
    this.transport = transport;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    Origin origin = Origin.of(call);
    if (transport.mayBeNode(origin)) {
      return next.startCall(call, headers);
    }
    call.close(transport.notANode(origin), new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
