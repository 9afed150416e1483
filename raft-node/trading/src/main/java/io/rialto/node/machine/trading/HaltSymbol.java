package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.HaltReply;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.shape.SymbolRules;
import java.util.Locale;
import java.util.Optional;

/** Stops trading in a symbol. */
final class HaltSymbol implements CallRule.OfCommand<HaltSymbolRequest> {

  @Override
  public Class<HaltSymbolRequest> requestType() {
    return HaltSymbolRequest.class;
  }

  @Override
  public Optional<String> fault(HaltSymbolRequest request) {
    return SymbolRules.EXCHANGE.check(request.getSymbol());
  }

  @Override
  public CommandKind auditedAs(HaltSymbolRequest request) {
    return CommandKind.DISPLAY_SUMMARY;
  }

  @Override
  public boolean isOfCluster() {
    return true;
  }

  @Override
  public String symbol(HaltSymbolRequest request) {
    return request.getSymbol().toUpperCase(Locale.ROOT);
  }

  @Override
  public Answer execute(HaltSymbolRequest request, Invocation call) {
    return CallReply.done(
        HaltReply.newBuilder().setHalt(call.parts().halts().halt(symbol(request), call)).build());
  }
}
