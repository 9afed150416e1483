package io.rialto.chaos.audit;

/**
 * What a quote may fill, by the rules and halts of its moment.
 *
 * @param priceTimeMillis with which next-price orders are compared; 0 if it has none
 */
record QuoteTerms(boolean trades, boolean isNextPrice, long priceTimeMillis, long minimumCents) {
  /** Whether it ends the order or trigger without a fill, whatever the price. */
  boolean ends(ReplayedTrigger trigger) {
    if (!trigger.isNextPrice()) {
      return isNextPrice;
    }
    long untilMillis = trigger.order.getFillsUntilMillis();
    return untilMillis > 0 && priceTimeMillis > untilMillis;
  }

  /** Whether the order or trigger has a turn if this price reaches it. */
  boolean admits(ReplayedTrigger trigger, long priceCents) {
    if (trigger.isNextPrice()) {
      return trades && priceTimeMillis > trigger.order.getCreatedMillis();
    }
    return trades && (trigger.order != null || !trigger.buy || priceCents >= minimumCents);
  }
}
