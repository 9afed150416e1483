package io.rialto.chaos.audit;

/**
 * What a quote may fill, by the rules and halts of its moment.
 *
 * @param priceTimeMillis with which next-price orders are compared; 0 if it has none
 */
record QuoteTerms(
    boolean trades, boolean isNextPrice, long priceTimeMillis, long minimumCents, Reach reach) {
  /** What a quote concerns. */
  enum Reach {
    ALL,
    /** It is outdated, or came outside the contest. */
    NEXT_PRICE_ORDERS,
    /** It ends the next-price orders. */
    AFTER_CLOSE
  }

  /** Whether it ends the order or trigger without a fill, whatever the price. */
  boolean ends(ReplayedTrigger trigger) {
    return trigger.isNextPrice()
        ? reach == Reach.AFTER_CLOSE || isTooLateFor(trigger)
        : reach == Reach.ALL && isNextPrice;
  }

  /** Whether it is dated after a next-price order's cancel or expiry. */
  boolean isTooLateFor(ReplayedTrigger trigger) {
    long untilMillis = trigger.order.getFillsUntilMillis();
    return untilMillis > 0 && priceTimeMillis > untilMillis;
  }

  /** Whether the order or trigger has a turn if this price reaches it. */
  boolean admits(ReplayedTrigger trigger, long priceCents) {
    if (trigger.isNextPrice()) {
      return trades && priceTimeMillis > trigger.order.getCreatedMillis();
    }
    return trades
        && reach == Reach.ALL
        && (trigger.order != null || !trigger.buy || priceCents >= minimumCents);
  }
}
