package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.GetPriceSeriesRequest;
import io.rialto.proto.calls.ListCompaniesRequest;
import java.util.List;
import java.util.Locale;

/**
 * A part of a symbol's past that a query wants from the quote proxy. It ends where the query will
 * probably be allowed to show it, and at a round time, so that the wishes of many users are equal.
 */
public record PathWish(String symbol, long fromMillis, long untilMillis, int pointsMax) {
  private static final long STEP_MILLIS = 5_000;

  /** Leaves room in a series for the quotes that {@link PriceHistory} keeps, and for closings. */
  private static final int CHART_POINTS = MachineLimits.SERIES_POINTS_MAX - 300;

  public boolean isChart() {
    return pointsMax == CHART_POINTS;
  }

  /** Reads a few rows. */
  public static List<PathWish> of(GetPriceSeriesRequest request, StateReader state) {
    String symbol = request.getSymbol().toUpperCase(Locale.ROOT);
    long nowMillis = AppliedMark.read(state).logTimeMillis();
    boolean isNextPrice = Settings.isNextPrice(Settings.in(state));
    long untilMillis = GetPriceSeries.untilMillis(request, nowMillis);
    long roundMillis =
        rounded(Math.min(untilMillis, PathHorizon.ofAnySymbol(isNextPrice, nowMillis)));
    HeldQuote quote = QuoteBoard.newest(state, symbol);
    long endMillis =
        quote == null || quote.priceTimeMillis() > untilMillis
            ? rounded(Math.min(untilMillis, PathHorizon.of(quote, isNextPrice, nowMillis)))
            : Math.min(
                Math.max(roundMillis, quote.priceTimeMillis()),
                PathHorizon.of(quote, isNextPrice, nowMillis));
    long fromMillis = rounded(untilMillis - GetPriceSeries.lengthMillis(request)) + STEP_MILLIS;
    if (fromMillis <= 0) {
      return List.of();
    }
    // A provider's price can be older than the range, and still has a previous close.
    return endMillis <= fromMillis
        ? List.of(lastDay(symbol, roundMillis))
        : List.of(
            new PathWish(symbol, fromMillis, endMillis, CHART_POINTS),
            lastDay(symbol, roundMillis));
  }

  /** Reads no row. */
  public static List<PathWish> of(
      ListCompaniesRequest request, Companies companies, TradingStatus status, long nowMillis) {
    long endMillis = rounded(PathHorizon.ofAnySymbol(status.fillsAtNextPrice(), nowMillis));
    return request.getWithoutPrices() || endMillis <= Settings.DAY_MILLIS
        ? List.of()
        : ListCompanies.named(request, companies, SymbolSetting.rules(status.hasExchangeSymbols()))
            .stream()
            .map(company -> lastDay(company.getSymbol(), endMillis))
            .toList();
  }

  private static PathWish lastDay(String symbol, long endMillis) {
    return new PathWish(symbol, Math.max(0, endMillis - Settings.DAY_MILLIS), endMillis, 2);
  }

  private static long rounded(long millis) {
    return millis - Math.floorMod(millis, STEP_MILLIS);
  }
}
