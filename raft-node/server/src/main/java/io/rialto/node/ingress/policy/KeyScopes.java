package io.rialto.node.ingress.policy;

import io.grpc.MethodDescriptor;
import io.rialto.node.access.Identity;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Request;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.trading.TradingGrpc;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods that an API key may call, if its user may. All others need a login. */
final class KeyScopes {
  private static final Set<String> READ =
      names(
          TradingGrpc.getSummaryMethod(),
          TradingGrpc.getSummariesMethod(),
          TradingGrpc.getQueryMethod(),
          TradingGrpc.getDumpLogMethod(),
          TradingGrpc.getWatchMethod(),
          TradingGrpc.getPriceHistoryMethod(),
          AccessGrpc.getWhoAmIMethod(),
          ClusterGrpc.getStatusMethod());

  /**
   * Sessions belong to the user, so resolving or ending one can cancel another client's command.
   */
  private static final Set<String> TRADE =
      names(
          TradingGrpc.getOpenSessionMethod(),
          TradingGrpc.getEndSessionMethod(),
          TradingGrpc.getStreamMethod(),
          TradingGrpc.getExecuteMethod(),
          TradingGrpc.getResolveMethod());

  private KeyScopes() {}

  private static Set<String> names(MethodDescriptor<?, ?>... methods) {
    return Stream.of(methods)
        .map(MethodDescriptor::getFullMethodName)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Null if the caller showed no key, or one whose scope includes the method. */
  static Refusal refusal(Identity identity, MethodDescriptor<?, ?> method) {
    if (identity.key() == null || READ.contains(method.getFullMethodName())) {
      return null;
    }
    return TRADE.contains(method.getFullMethodName())
        ? identity.mayWrite()
        : Refusal.denied("an API key may not call " + method.getBareMethodName() + ": log in");
  }

  /** Null unless the caller showed a key, and the command administers the cluster. */
  static Refusal refusal(Identity identity, Request request) {
    return identity.key() != null && request.isAdministrative()
        ? Refusal.denied("an API key may not administer the cluster: log in")
        : null;
  }
}
