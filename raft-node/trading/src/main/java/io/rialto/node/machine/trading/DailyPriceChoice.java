package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Rows;

/**
 * The rule of daily closings, which saves fetches and makes do with what it gets. A final closing
 * that began in storage format 8 follows it too, but waits for a stock without a sound price.
 *
 * @param fromMillis when the closing's fetches begin
 */
record DailyPriceChoice(
    Rows rows, Settings settings, long timeMillis, long fromMillis, boolean isFinal)
    implements PriceChoice {
  @Override
  public ClosingStock fetched(
      ClosingStock stock, HeldQuote quote, boolean isLatest, boolean isLate) {
    if (!isLatest) {
      return lacking(stock, Detail.STALE_PRICE.name(), isLate);
    }
    if (!new Listings(rows).counts(quote)) {
      return lacking(stock, ClosingStock.SPLIT, isLate);
    }
    ClosingStock taken = stock.at(Listing.Price.of(quote)).underHaltIn(new Listings(rows));
    if (quote.priceTimeMillis() > timeMillis) {
      return chosen(isFresh(stock) ? stock : taken);
    }
    if (isLate) {
      return chosen(taken);
    }
    boolean isMarketClosed =
        quote.timeMillis() - quote.priceTimeMillis() > settings.rules().getSourceDelayMillis();
    return isMarketClosed ? taken.fetching(ClosingStock.Fetch.AFTER_DELAY) : taken;
  }

  @Override
  public ClosingStock lacking(ClosingStock stock, String problem, boolean isLate) {
    if (isFresh(stock)) {
      return isLate ? chosen(stock) : stock;
    }
    return isLate && !isFinal
        ? atLatestPrice(stock.withProblem(problem))
        : stock.withProblem(problem);
  }

  private boolean isFresh(ClosingStock stock) {
    return stock.price().hasPriceCents()
        && (stock.price().getPriceTimeMillis() >= fromMillis
            || (!isFinal && rows.has(Feature.PRICES_UP_TO_THE_CLOSE)));
  }

  /** No later quote replaces its price. Under a halt, that may be the price of a split share. */
  private ClosingStock chosen(ClosingStock stock) {
    if (stock.haltReason().isEmpty()) {
      return stock.endedAs(ClosingStock.FETCHED);
    }
    return isFinal ? stock.fetching(ClosingStock.Fetch.NO_MORE) : atLatestPrice(stock);
  }

  private ClosingStock atLatestPrice(ClosingStock stock) {
    ClosingStock ended =
        ClosingStock.unpriced(stock.spelling())
            .withProblem(stock.price().getProblem())
            .endedAs(ClosingStock.LATEST);
    return new Listings(rows).valuationPrice(stock.symbol()).map(ended::at).orElse(ended);
  }

  @Override
  public ClosingStock concluded(ClosingStock stock) {
    return isFresh(stock) ? chosen(stock) : atLatestPrice(stock);
  }

  @Override
  public ClosingStock resumed(ClosingStock stock) {
    return stock.fetch() == ClosingStock.Fetch.NO_MORE ? chosen(stock) : stock;
  }

  /** As for a split's fractions, only a price that has moved is known to be that of a new share. */
  @Override
  public ClosingStock split(
      ClosingStock stock, SplitRatio ratio, long expectedCents, long nowMillis) {
    return stock.isWaiting() && stock.haltReason().equals(Halts.MOVE) && nowMillis > timeMillis
        ? chosen(stock.underHalt(""))
        : ClosingStock.unpriced(stock.spelling()).withProblem(ClosingStock.SPLIT);
  }

  @Override
  public boolean isSound(ClosingStock stock) {
    return stock.price().getProblem().isEmpty();
  }
}
