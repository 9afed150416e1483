package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.GetSplitWarningRequest;
import io.rialto.proto.calls.SplitWarning;
import io.rialto.proto.shape.SymbolRules;
import java.util.Optional;

/** Tells a split's warning beforehand, because a split cannot be undone. */
final class GetSplitWarning implements CallRule.OfQuery<GetSplitWarningRequest> {
  @Override
  public Class<GetSplitWarningRequest> requestType() {
    return GetSplitWarningRequest.class;
  }

  @Override
  public Optional<String> fault(GetSplitWarningRequest request) {
    return SymbolRules.EXCHANGE.check(request.getSymbol());
  }

  @Override
  public Answer answer(GetSplitWarningRequest request, QueryContext context) {
    SplitWarning.Builder warning = SplitWarning.newBuilder();
    Holders.boughtAfterMove(context.state(), request.getSymbol())
        .ifPresent(warning::setBoughtAfterMove);
    return CallReply.done(warning.build());
  }
}
