package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.GetPortfolioRequest;
import io.rialto.proto.calls.Portfolio;
import java.util.Optional;

/** Shows an account's value and profit. */
final class GetPortfolio implements CallRule.OfQuery<GetPortfolioRequest> {

  @Override
  public Class<GetPortfolioRequest> requestType() {
    return GetPortfolioRequest.class;
  }

  @Override
  public Answer answer(GetPortfolioRequest request, QueryContext context) {
    Valuation valuation = new Valuation(context.state());
    Optional<Portfolio> portfolio = valuation.of(request.getUser(), MachineLimits.POSITIONS_MAX);
    context.wantPrices(request.getUser(), valuation.symbols());
    return portfolio
        .map(
            found ->
                found.toBuilder()
                    .setPriceSource(valuation.priceSource())
                    .setAvailableCents(
                        AccountReader.availableCents(context.state(), request.getUser(), 0))
                    .build())
        .map(CallReply::done)
        .orElseGet(() -> Rejections.unknownUser(request.getUser()));
  }
}
