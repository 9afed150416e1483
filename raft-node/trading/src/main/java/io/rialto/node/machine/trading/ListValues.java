package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.rows.RowSink;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingValue;
import io.rialto.proto.calls.ListValuesRequest;
import io.rialto.proto.calls.ValueHistory;
import java.util.List;

/** Shows an account's value at each stored closing since its last reset. */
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
    Account current =
        Account.load(new UserRows(request.getUser(), context.state(), RowSink.NOWHERE));
    if (current == null) {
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
    List<ClosingValue> values = sinceReset(history.getValuesList(), current);
    return CallReply.done(history.clearValues().addAllValues(values).build());
  }

  /** A reset after the final closing changes no result, and so hides nothing. */
  private static List<ClosingValue> sinceReset(List<ClosingValue> values, Account current) {
    long resets =
        values.stream()
            .filter(ClosingValue::getFinal)
            .map(value -> value.getPortfolio().getResets())
            .findAny()
            .orElse(current.activity().resets());
    return values.stream().filter(value -> value.getPortfolio().getResets() == resets).toList();
  }
}
