package io.rialto.node.ingress;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.trading.TradingGrpc;
import java.util.concurrent.Executor;

/**
 * Has messages of trading and access calls taken by the thread that reads them: none of the methods
 * blocks, and to hand a message over to another thread costs more than to take it.
 *
 * <p>Questions and orders to the node as such wait for the machine, which may stand still: they
 * have threads of their own, so that all other calls go on, also those that are passed on.
 */
final class TradingCalls implements ServerCallExecutorSupplier {
  private final Executor clusterThreads;

  TradingCalls(Executor clusterThreads) {
    this.clusterThreads = clusterThreads;
  }

  @Override
  public <Q, R> Executor getExecutor(ServerCall<Q, R> call, Metadata headers) {
    String service = call.getMethodDescriptor().getServiceName();
    if (ClusterGrpc.SERVICE_NAME.equals(service)) {
      return clusterThreads;
    }
    return TradingGrpc.SERVICE_NAME.equals(service) || AccessGrpc.SERVICE_NAME.equals(service)
        ? Runnable::run
        : null;
  }
}
