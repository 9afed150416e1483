package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ListValuesRequest;
import io.rialto.proto.calls.ValueHistory;

/** Shows an account's value at each stored closing. */
final class ListValues implements CallRule.OfQuery<ListValuesRequest> {
  @Override
  public Class<ListValuesRequest> requestType() {
    return ListValuesRequest.class;
  }

  @Override
  public Feature feature() {
    return Feature.CLOSINGS;
  }

  @Override
  public Answer answer(ListValuesRequest request, QueryContext context) {
    if (!AccountReader.exists(context.state(), request.getUser())) {
      return Rejections.unknownUser(request.getUser());
    }
    ClosingRows rows = new ClosingRows(context.state());
    ValueHistory.Builder history = ValueHistory.newBuilder();
    for (Closing closing : rows.stored()) {
      rows.value(closing, request.getUser())
          .ifPresent(
              value ->
                  history
                      .addValuesBuilder()
                      .setClosing(closing.getNumber())
                      .setTimeMillis(closing.getTimeMillis())
                      .setFinal(closing.getFinal())
                      .setPortfolio(value));
      if (closing.getFinal() && closing.getHoldingsStored()) {
        rows.account(closing, request.getUser())
            .map(account -> rows.valuation(closing).again(account, MachineLimits.POSITIONS_MAX))
            .ifPresent(history::setFinalPortfolio);
      }
    }
    return CallReply.done(history.build());
  }
}
