package io.rialto.node.trading.market;

/** The bounds of what a node asks the quote proxy about companies and past prices. */
public final class MarketLimits {
  /** Companies of a provider's list that a node keeps; it leaves out the rest. */
  public static final int LISTED_COMPANIES_MAX = 60_000;

  /** Calls for past prices that a node has in flight; a further query gets only logged prices. */
  public static final int PAST_PRICE_CALLS_MAX = 32;

  /** How long a query waits for past prices; well within the time that the SDKs give an attempt. */
  public static final int PAST_PRICE_MILLIS_MAX = 2_000;

  private MarketLimits() {}
}
