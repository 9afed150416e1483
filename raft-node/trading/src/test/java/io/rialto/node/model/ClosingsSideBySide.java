package io.rialto.node.model;

import static io.rialto.node.model.SideBySide.check;

import io.rialto.node.machine.rows.Changes;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.Queries;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingValue;
import io.rialto.proto.calls.GetClosingRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.ListValuesRequest;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.ValueHistory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Compares every read of closings with the model. */
record ClosingsSideBySide(NaiveClosings model, ToLongFunction<String> resets, Queries queries) {
  /** The key of a header is 0 and the number, and other keys begin with the number. */
  static NaiveClosings.Deleted deleted(Changes changes, long number) {
    List<Boolean> isHeader = new ArrayList<>();
    changes.forEach(
        (table, key, value) -> {
          if (table == Table.CLOSINGS && value == null) {
            ByteBuffer parts = ByteBuffer.wrap(key);
            long first = parts.getLong();
            if ((first == 0 ? parts.getLong() : first) == number) {
              isHeader.add(first == 0);
            }
          }
        });
    return new NaiveClosings.Deleted(isHeader.size(), isHeader.contains(true));
  }

  /** After comparing it; without any fields if there is none. */
  ClosingPage newest() {
    return model.all.isEmpty()
        ? ClosingPage.getDefaultInstance()
        : compare(model.all.get(model.all.size() - 1), 0);
  }

  void checkAll() {
    model.all.forEach(closing -> compare(closing, closing.number));
  }

  /** Returns whether a reset hides some of them. */
  boolean checkValues(String user) {
    ValueHistory.Builder history = ValueHistory.newBuilder();
    for (NaiveClosing closing : model.all) {
      if (closing.isStored()) {
        closing.values.stream()
            .filter(value -> value.getUser().equals(user))
            .forEach(
                value ->
                    history
                        .addValuesBuilder()
                        .setClosing(closing.number)
                        .setTimeMillis(closing.time)
                        .setFinal(closing.isFinal)
                        .setPortfolio(value));
        if (closing.isFinal
            && closing.header.getHoldingsStored()
            && closing.accounts.containsKey(user)) {
          history.setFinalPortfolio(closing.withPositions(closing.accounts.get(user)));
        }
      }
    }
    List<ClosingValue> all = history.build().getValuesList();
    ClosingValue last = all.isEmpty() ? ClosingValue.getDefaultInstance() : all.get(all.size() - 1);
    long shown = last.getFinal() ? last.getPortfolio().getResets() : resets.applyAsLong(user);
    history.clearValues();
    all.stream()
        .filter(each -> each.getPortfolio().getResets() == shown)
        .forEach(history::addValues);
    check(
        "values of " + user,
        history.build(),
        queries.ask(ListValuesRequest.newBuilder().setUser(user).build(), ValueHistory.parser()));
    return history.getValuesCount() < all.size();
  }

  private ClosingPage compare(NaiveClosing closing, long askedNumber) {
    ClosingPage page =
        queries.ask(
            GetClosingRequest.newBuilder().setNumber(askedNumber).build(), ClosingPage.parser());
    Closing.Builder header = page.getClosing().toBuilder();
    check("prices of " + closing.number, closing.shownPrices(), page.getPricesList());
    check(
        "closing",
        closing.header(),
        (closing.isStored() ? header : header.clearAccounts().clearUnrankedAccounts()).build());
    if (closing.isStored()) {
      RankingPage ranking =
          queries.ask(
              GetRankingRequest.newBuilder()
                  .setFinal(closing.isFinal)
                  .setClosing(closing.isFinal ? 0 : closing.number)
                  .build(),
              RankingPage.parser());
      check(
          "ranking of " + closing.number,
          NaiveRanking.stored(closing, model),
          NaiveRanking.modelled(ranking));
    }
    return page;
  }
}
