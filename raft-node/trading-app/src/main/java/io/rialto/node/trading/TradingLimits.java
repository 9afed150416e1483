package io.rialto.node.trading;

import io.rialto.node.trading.quotes.QuoteLimits;

/**
 * The bounds of trading before the log: heap shares, the work in an entry, and lookups. None
 * decides a replicated result, as {@code MachineLimits} do, so they may differ between nodes.
 */
public final class TradingLimits {
  /**
   * The share of the heap for open orders and armed triggers, which holds about 300,000 in a heap
   * of 512 MB. Beyond it, commands that would add more get {@code OVERLOADED}.
   *
   * @see "Limits: Nodes"
   */
  public static final int TRIGGERS_HEAP_PERCENT = 15;

  /**
   * The share of the heap for buys and sells that wait for their commit, which holds about 240,000
   * in a heap of 512 MB. Beyond it, BUY and SELL get {@code OVERLOADED}.
   *
   * @see "Limits: Nodes"
   */
  public static final int PENDING_HEAP_PERCENT = 12;

  /**
   * Holdings, pending orders and amounts in all DISPLAY_SUMMARY replies of an entry; about 120
   * bytes each. Further commands go into a later entry.
   */
  public static final int ENTRY_SUMMARY_LINES_MAX = 65_536;

  /**
   * Open orders that an entry's commands and quotes may have to end first; about 1.5 KB each.
   * Further commands go into a later entry. The open orders of the entry's users count. Under a
   * position limit they count for each buy, and taking back a deposit counts as all of them. A
   * quote also waits while the previous one of its stock may have more than this left to fill.
   */
  public static final int ENTRY_ORDERS_DUE_MAX = 16_384;

  /**
   * The price lookups in flight for one user's commands, so that one user cannot take them all. A
   * command that needs another gets {@code QUOTE_UNAVAILABLE}. Lookups for commands that were sent
   * back meanwhile count too.
   *
   * @see "Limits: Prices"
   */
  public static final int USER_LOOKUPS_MAX = 32;

  /** It begins such a lookup only while fewer of any kind but the schedule's are in flight. */
  public static final int LOOK_AHEAD_LOOKUPS_MAX = QuoteLimits.QUOTES_OUTSTANDING_MAX / 2;

  /** And fewer than this for the user. */
  public static final int LOOK_AHEAD_USER_LOOKUPS_MAX = 16;

  /** Quotes that are fetched ahead, or wait for their command's turn. */
  public static final int LOOK_AHEAD_QUOTES_MAX = 1_024;

  /** One user's share of those. */
  public static final int LOOK_AHEAD_USER_QUOTES_MAX = 128;

  /** At this age such a quote goes into the log without its command. */
  public static final int LOOK_AHEAD_HOLD_MILLIS_MAX = 30_000;

  /** How often the leader looks for armed triggers whose quote has run out. */
  public static final int TRIGGER_REFRESH_MILLIS = 500;

  /**
   * How long after its quote has run out a symbol with armed triggers may be fetched anew: each at
   * a moment of its own, so that symbols whose quotes run out together are not all asked for at
   * once. With the look, the fetch begins within 5 s (trading rules, "Triggers"); it ends when the
   * source has answered.
   */
  public static final int TRIGGER_REFRESH_SPREAD_MILLIS = 3_000;

  /** A shorter wait for the price budget is not shown beside an order. */
  public static final int BUDGET_WAIT_REPORTED_MILLIS = 10_000;

  /** A shorter one raises no alarm: a class that orders all at once waits a minute or two. */
  public static final int BUDGET_WAIT_ALARM_MILLIS = 180_000;

  /** How many slots ahead the bookings of scheduled fetches are firm, however late the feed is. */
  public static final int TIMETABLE_SLOTS_MAX = 131_072;

  /**
   * The scheduled price fetches for next-price orders in 63 seconds, however large the source's
   * budget is.
   *
   * @see "Limits: Prices"
   */
  public static final int TIMETABLE_SLOTS_PER_MINUTE_MAX = 3_600;

  /**
   * The held symbols whose prices the leader keeps fresh at one time for portfolios, and as many
   * for the ranking. Each costs requests to the price source.
   *
   * @see "Limits: Prices"
   */
  public static final int VALUED_SYMBOLS_MAX = 1_024;

  /**
   * The users that one watch may name. Watch all accounts to follow more.
   *
   * @see "Limits: Nodes"
   */
  public static final int WATCH_USERS_MAX = 100;

  private TradingLimits() {}
}
