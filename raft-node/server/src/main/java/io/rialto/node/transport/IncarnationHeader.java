package io.rialto.node.transport;

import com.google.common.primitives.Longs;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.rialto.node.member.OwnCluster;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.Incarnations;

/**
 * Refuses the calls that a node of another incarnation makes to the client port: hash reports,
 * clock readings, barriers, joins and forwarded commands. Only status is answered, so that the
 * caller can name the cause. Clients and earlier releases send no such header.
 */
record IncarnationHeader(OwnCluster cluster) implements ClientInterceptor, ServerInterceptor {
  private static final Metadata.Key<String> KEY =
      Metadata.Key.of("rialto-incarnation", Metadata.ASCII_STRING_MARSHALLER);

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    boolean isStatus =
        method.getFullMethodName().equals(ClusterGrpc.getStatusMethod().getFullMethodName());
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        if (!isStatus) {
          headers.put(KEY, Long.toString(cluster.incarnation()));
        }
        super.start(listener, headers);
      }
    };
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    String sent = headers.get(KEY);
    Long incarnation = sent == null ? null : Longs.tryParse(sent);
    if (incarnation == null || !Incarnations.differ(incarnation, cluster.incarnation())) {
      return next.startCall(call, headers);
    }
    call.close(
        Status.UNAVAILABLE.withDescription("a node of another cluster answers at this address"),
        new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
