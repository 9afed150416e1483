package io.rialto.node.ops;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/** Refuses the calls of whoever has not shown a node's certificate. */
final class NodesOnly implements ServerInterceptor {

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (Origin.of(call).isNode()) {
      return next.startCall(call, headers);
    }
    call.close(
        Status.PERMISSION_DENIED.withDescription(
            "only nodes call this, with a certificate of the nodes' authority"),
        new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
