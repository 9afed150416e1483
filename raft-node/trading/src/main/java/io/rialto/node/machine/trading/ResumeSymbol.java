package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.HaltReply;
import io.rialto.proto.calls.ResumeSymbolRequest;
import io.rialto.proto.shape.SymbolRules;
import java.util.Locale;
import java.util.Optional;

/** Ends a halt. Open orders have their next turn with the next quote. */
final class ResumeSymbol implements CallRule.OfCommand<ResumeSymbolRequest> {

  @Override
  public Class<ResumeSymbolRequest> requestType() {
    return ResumeSymbolRequest.class;
  }

  @Override
  public Optional<String> fault(ResumeSymbolRequest request) {
    return SymbolRules.EXCHANGE.check(request.getSymbol());
  }

  @Override
  public CommandKind auditedAs(ResumeSymbolRequest request) {
    return CommandKind.DISPLAY_SUMMARY;
  }

  @Override
  public boolean isOfCluster() {
    return true;
  }

  @Override
  public String symbol(ResumeSymbolRequest request) {
    return request.getSymbol().toUpperCase(Locale.ROOT);
  }

  @Override
  public Answer execute(ResumeSymbolRequest request, Invocation call) {
    Halt halt = call.parts().halts().of(symbol(request)).orElse(null);
    if (halt == null) {
      return CallReply.rejected("NOT_HALTED", symbol(request) + " is not halted");
    }
    if (!halt.getActionId().isEmpty()) {
      return Actions.running(halt.getSymbol());
    }
    call.parts().halts().resume(halt, call.number(), call.trail());
    call.parts()
        .closings()
        .pricing(call.trail())
        .ifPresent(prices -> prices.resumed(halt.getSymbol()));
    return CallReply.done(HaltReply.newBuilder().setHalt(halt).build());
  }
}
