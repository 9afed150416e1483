package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.proto.calls.SetClosingPriceRequest;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.Optional;

/** An administrator decides a price that the final closing cannot get. */
final class SetClosingPrice implements CallRule.OfCommand<SetClosingPriceRequest> {
  @Override
  public Class<SetClosingPriceRequest> requestType() {
    return SetClosingPriceRequest.class;
  }

  @Override
  public Feature feature() {
    return Feature.CLOSINGS;
  }

  @Override
  public Optional<String> fault(SetClosingPriceRequest request) {
    return SymbolRules.EXCHANGE
        .check(request.getSymbol())
        .or(() -> FieldChecks.moneyOrZero("the price", request.getPriceCents()))
        .or(() -> FieldChecks.unless(request.hasPriceCents(), "a price is needed, which may be 0"));
  }

  @Override
  public CommandKind auditedAs(SetClosingPriceRequest request) {
    return CommandKind.DISPLAY_SUMMARY;
  }

  @Override
  public boolean isOfCluster() {
    return true;
  }

  @Override
  public Answer execute(SetClosingPriceRequest request, Invocation call) {
    ClosingPrices prices = call.parts().closings().pricing(call.trail()).orElse(null);
    if (prices == null || !prices.isFinalAndPast(call.timeMillis())) {
      return CallReply.rejected("NO_SUCH_CLOSING", "no final closing is waiting for prices");
    }
    String stock = SymbolSpelling.canonical(request.getSymbol());
    return prices
        .decide(stock, request.getPriceCents(), call.timeMillis())
        .map(CallReply::done)
        .orElseGet(
            () ->
                CallReply.rejected(
                    "PRICE_NOT_NEEDED",
                    "nobody holds " + stock + ", or the closing can fetch its price"));
  }
}
