package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.GetClosingRequest;
import java.util.Optional;

/** Shows a closing's progress, and pages through its prices. */
final class GetClosing implements CallRule.OfQuery<GetClosingRequest> {
  @Override
  public Class<GetClosingRequest> requestType() {
    return GetClosingRequest.class;
  }

  @Override
  public Feature feature() {
    return Feature.CLOSINGS;
  }

  @Override
  public Optional<String> fault(GetClosingRequest request) {
    return FieldChecks.limit(request.getLimit());
  }

  @Override
  public Answer answer(GetClosingRequest request, QueryContext context) {
    ClosingRows rows = new ClosingRows(context.state());
    return GetRanking.denial(context)
        .or(() -> find(rows, request.getNumber()).map(closing -> page(rows, closing, request)))
        .orElseGet(GetClosing::noSuchClosing);
  }

  static Answer noSuchClosing() {
    return CallReply.rejected("NO_SUCH_CLOSING", "there is no such closing");
  }

  private static Optional<Closing> find(ClosingRows rows, long number) {
    return rows.headers().stream()
        .filter(closing -> !closing.getStatus().equals(ClosingRows.DROPPED))
        .filter(closing -> number == 0 || closing.getNumber() == number)
        .reduce((older, newer) -> newer);
  }

  private static Answer page(ClosingRows rows, Closing closing, GetClosingRequest request) {
    ClosingPage.Builder page =
        ClosingPage.newBuilder()
            .setClosing(closing)
            .setTimeMillis(AppliedMark.read(rows.state()).logTimeMillis());
    int size = FieldChecks.pageSize(request.getLimit());
    PreviousPrices previous = new PreviousPrices(rows, closing, page.getTimeMillis());
    rows.stocks(
        closing,
        request.getAfter(),
        stock -> {
          if (request.getWaiting() && !stock.isWaiting()) {
            return true;
          }
          if (page.getPricesCount() == size) {
            page.setNext(page.getPrices(size - 1).getSymbol());
            return false;
          }
          ClosingPrice.Builder price = stock.price().toBuilder();
          if (closing.getRoundMillis() > 0 && stock.isWaiting()) {
            previous
                .of(stock)
                .ifPresent(
                    offer ->
                        price
                            .setPreviousPriceCents(offer.cents())
                            .setPreviousPriceTimeMillis(offer.timeMillis()));
          }
          page.addPrices(price);
          return true;
        });
    return CallReply.done(page.build());
  }
}
