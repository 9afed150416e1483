package io.rialto.node.machine.trading;

/**
 * Up to which time the simulator's path may be shown.
 *
 * <p>Under next-price that is log time: an order fills only at a later price, and a cancel does not
 * undo an earlier one. Under latest-price an order fills at a quote of up to a minute ago, so a
 * newer price would be a sure profit. That quote may be in the log, in the proxy's cache or in
 * flight, and the log shows only the first. But no quote replaces a newer one, and none fills once
 * it has expired. So the path may reach the newest logged quote, and any time whose quotes have
 * expired.
 *
 * <p>Both only move forward with the log, so a stale replica shows less, never more.
 */
final class PathHorizon {
  /**
   * A quote's minute counts from its arrival at the proxy, by the proxy's clock. The simulator
   * dates its price earlier, by the time of the call and by as much as its own clock is behind.
   */
  private static final long MARGIN_MILLIS = 7_000;

  private PathHorizon() {}

  /** For a symbol whose quote is not known. */
  static long ofAnySymbol(boolean isNextPrice, long nowMillis) {
    return isNextPrice ? nowMillis : nowMillis - MachineLimits.QUOTE_LIFE_MILLIS - MARGIN_MILLIS;
  }

  /**
   * @param quote the symbol's newest logged one, or null
   */
  static long of(HeldQuote quote, boolean isNextPrice, long nowMillis) {
    long anyMillis = ofAnySymbol(isNextPrice, nowMillis);
    if (isNextPrice || quote == null) {
      return anyMillis;
    }
    // If the source's clock is further behind than the margin allows, the last quote shows it.
    long lagMillis = quote.timeMillis() - quote.priceTimeMillis();
    long expiredMillis =
        Math.min(anyMillis, nowMillis - MachineLimits.QUOTE_LIFE_MILLIS - lagMillis);
    return Math.min(nowMillis, Math.max(quote.priceTimeMillis(), expiredMillis));
  }
}
