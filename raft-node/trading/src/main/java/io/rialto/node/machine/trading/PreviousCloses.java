package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import java.util.List;
import java.util.Optional;

/** Finds a stock's last price before a trading day. For one query on one thread. */
final class PreviousCloses {
  /** Trading days change at 05:00 UTC: in New York's night, when not even late trading runs. */
  private static final long DAY_CHANGE_MILLIS = 5 * 60 * Settings.MINUTE_MILLIS;

  /** From a trading day back to the one before it, over a long weekend. */
  private static final long GAP_MILLIS_MAX = 5 * Settings.DAY_MILLIS;

  private final ClosingRows rows;

  /** Null until they are needed. */
  private List<Closing> stored;

  PreviousCloses(StateReader state) {
    rows = new ClosingRows(state);
  }

  /**
   * The provider's, or else that of a stored closing of the latest quote's source. Neither reaches
   * back across a split.
   */
  Optional<Long> of(
      HeldQuote latest, long priceTimeMillis, SourcePrices.OfSymbol provided, Listing listing) {
    // Nothing says whether a provider has adjusted its previous close for a recent split.
    boolean isOfProvider =
        listing.counts(
                new Listing.Price(provided.previousCloseCents(), priceTimeMillis - GAP_MILLIS_MAX))
            && isSameDay(provided.seenMillis(), priceTimeMillis);
    return isOfProvider
        ? Optional.of(provided.previousCloseCents())
        : ofClosings(latest, priceTimeMillis).filter(listing::counts).map(Listing.Price::cents);
  }

  /** Also by UTC, because Asian exchanges are open when the day changes in New York. */
  private static boolean isSameDay(long oneMillis, long otherMillis) {
    return tradingDay(oneMillis) == tradingDay(otherMillis)
        && oneMillis / Settings.DAY_MILLIS == otherMillis / Settings.DAY_MILLIS;
  }

  private static long tradingDay(long millis) {
    return Math.floorDiv(millis - DAY_CHANGE_MILLIS, Settings.DAY_MILLIS);
  }

  private Optional<Listing.Price> ofClosings(HeldQuote latest, long priceTimeMillis) {
    if (stored == null) {
      stored = rows.stored();
    }
    return stored.stream()
        .filter(closing -> Math.abs(closing.getTimeMillis() - priceTimeMillis) <= GAP_MILLIS_MAX)
        .filter(closing -> closing.getPriceSource().equals(latest.source()))
        .flatMap(closing -> rows.price(closing, latest.symbol()).stream())
        .filter(price -> price.getStatus().equals(ClosingStock.FETCHED))
        .filter(price -> tradingDay(price.getPriceTimeMillis()) < tradingDay(priceTimeMillis))
        .reduce((older, newer) -> newer)
        .map(PreviousCloses::priceOf);
  }

  private static Listing.Price priceOf(ClosingPrice price) {
    return new Listing.Price(price.getPriceCents(), price.getPriceTimeMillis());
  }
}
