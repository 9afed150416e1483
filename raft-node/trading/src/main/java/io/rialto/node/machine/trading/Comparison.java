package io.rialto.node.machine.trading;

import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.RankedAccount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** Compares a ranking's accounts with a stored closing, if there is one. Any thread. */
final class Comparison {
  /** More daily closings than a market is closed for. */
  private static final int BASELINES_TRIED_MAX = 7;

  private final ClosingRows rows;
  private final Optional<Closing> closing;
  private final Standings standings;

  private Comparison(ClosingRows rows, Optional<Closing> closing) {
    this.rows = rows;
    this.closing = closing;
    standings =
        new Standings(
            ranked ->
                closing.ifPresent(
                    stored -> rows.values(stored, value -> ranked.accept(unranked(value)))));
  }

  /** With the newest closing before this number. */
  static Comparison before(ClosingRows rows, long number) {
    return new Comparison(rows, rows.newestStored(stored -> stored.getNumber() < number));
  }

  /** With this closing or an earlier one: the last whose prices are older than the ranking's. */
  Comparison baseline(Function<String, Optional<Listing.Price>> priceOf) {
    Optional<Closing> older =
        rows.stored().stream()
            .filter(stored -> stored.getNumber() <= closing.map(Closing::getNumber).orElse(0L))
            .sorted(Comparator.comparingLong(Closing::getNumber).reversed())
            .limit(BASELINES_TRIED_MAX)
            .filter(stored -> hasOlderPrices(stored, priceOf))
            .findFirst();
    return older.equals(closing) ? this : new Comparison(rows, older);
  }

  /** Half of them must have moved, because a few stocks also trade after hours. */
  private boolean hasOlderPrices(
      Closing stored, Function<String, Optional<Listing.Price>> priceOf) {
    List<Boolean> moved = new ArrayList<>();
    rows.stocks(
        stored,
        "",
        stock -> {
          stock
              .best()
              .flatMap(
                  then ->
                      priceOf
                          .apply(stock.symbol())
                          .map(
                              now ->
                                  now.timeMillis() > then.timeMillis()
                                      && now.cents() != then.cents()))
              .ifPresent(moved::add);
          return true;
        });
    return 2 * Collections.frequency(moved, true) >= moved.size();
  }

  long timeMillis() {
    return closing.map(Closing::getTimeMillis).orElse(0L);
  }

  /** The account with its changes since this closing, and since the baseline. */
  RankedAccount of(Portfolio now, Comparison baseline) {
    Change previous = changeTo(now);
    Change older = baseline.closing.equals(closing) ? previous : baseline.changeTo(now);
    RankedAccount.Builder account =
        unranked(now).toBuilder().setPreviousRank(previous.rank).setBaselineRank(older.rank);
    previous.profitCents.ifPresent(account::setProfitChangeCents);
    previous.returnPpm.ifPresent(account::setReturnChangePpm);
    older.profitCents.ifPresent(account::setBaselineProfitChangeCents);
    older.returnPpm.ifPresent(account::setBaselineReturnChangePpm);
    return account.build();
  }

  private record Change(int rank, OptionalLong profitCents, OptionalLong returnPpm) {}

  /** An account that has been reset since has no change, like one that has been opened since. */
  private Change changeTo(Portfolio now) {
    Portfolio then =
        closing
            .flatMap(stored -> rows.value(stored, now.getUser()))
            .filter(value -> value.getResets() == now.getResets())
            .orElse(null);
    int rank = then == null ? 0 : standings.rankOf(unranked(then));
    return then != null && now.hasReturnPpm() && then.hasReturnPpm()
        ? new Change(
            rank,
            Valuation.minus(OptionalLong.of(now.getProfitCents()), then.getProfitCents()),
            Valuation.minus(OptionalLong.of(now.getReturnPpm()), then.getReturnPpm()))
        : new Change(rank, OptionalLong.empty(), OptionalLong.empty());
  }

  private static RankedAccount unranked(Portfolio portfolio) {
    return RankedAccount.newBuilder().setPortfolio(portfolio).build();
  }
}
