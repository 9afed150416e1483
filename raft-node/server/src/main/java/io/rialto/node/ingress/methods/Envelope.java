package io.rialto.node.ingress.methods;

import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.trading.TradingGrpc;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;

/** The handlers of Execute and Query behind the policy, and its count of refusals. */
record Envelope(
    ServerMethodDefinition<InputStream, InputStream> execute,
    ServerMethodDefinition<InputStream, InputStream> query,
    Refusals refusals) {

  static Envelope among(List<ServerServiceDefinition> guarded, Refusals refusals) {
    return new Envelope(
        find(TradingGrpc.getExecuteMethod(), guarded),
        find(TradingGrpc.getQueryMethod(), guarded),
        refusals);
  }

  // The policy serves every method with unparsed messages.
  @SuppressWarnings("unchecked")
  private static ServerMethodDefinition<InputStream, InputStream> find(
      MethodDescriptor<?, ?> method, List<ServerServiceDefinition> guarded) {
    return (ServerMethodDefinition<InputStream, InputStream>)
        guarded.stream()
            .map(service -> service.getMethod(method.getFullMethodName()))
            .filter(Objects::nonNull)
            .findAny()
            .orElseThrow();
  }

  /** Counts a refusal that the handlers have not seen. */
  Outcome refuse(Refusal refusal, Translation call) {
    refusals.count(refusal.code());
    return Outcome.of(refusal, call);
  }
}
