package io.rialto.node.trading.quotes;

/** The bounds of a quote's age and size, and of calls to the quote proxy. */
public final class QuoteLimits {
  /** A quote counts for this long, inclusive (trading rules, "Sixty seconds"). */
  public static final long QUOTE_AGE_MILLIS_MAX = 60_000;

  /** A quote must not be further ahead of log time than this. */
  public static final long QUOTE_AHEAD_MILLIS_MAX = 60_000;

  /**
   * How far a quote proxy's clock may be from log time without an alarm: a leader's clock may be 2
   * s from a majority's, and log time as far ahead of that.
   */
  public static final long QUOTE_CLOCK_MILLIS_MAX = 5_000;

  /** An alarm about one proxy's clock is given once in this time. */
  public static final long QUOTE_CLOCK_WARNING_MILLIS = 60_000;

  /** The file of quote keys is read again for an unknown key at most this often. */
  public static final long QUOTE_KEYS_READ_MILLIS = 1_000;

  /** Symbols that the desk asks for at once. */
  public static final int QUOTES_OUTSTANDING_MAX = 64;

  /** As many of them at most for triggers, so that commands find a place. */
  public static final int REFRESHES_OUTSTANDING_MAX = 48;

  /** Symbols that wait at the desk for their turn: for commands, and as many for triggers. */
  public static final int QUOTES_WAITING_MAX = 4_096;

  /** How long a symbol may wait at the desk for its turn. */
  public static final int QUOTE_TURN_MILLIS_MAX = 20_000;

  /** How long the desk tries to get a quote once it is its turn. */
  public static final int QUOTE_DEADLINE_MILLIS = 10_000;

  /** How long one call to one quote proxy may take; the slowest honest reply takes about 4 s. */
  public static final int QUOTE_CALL_MILLIS_MAX = 6_000;

  /** The first pause after all proxies have failed; each next one is twice as long. */
  public static final int QUOTE_PAUSE_MILLIS_MIN = 100;

  /** The longest pause after all proxies have failed. */
  public static final int QUOTE_PAUSE_MILLIS_MAX = 1_000;

  /** Characters of a quote's cryptokey, proxy name and key id. */
  public static final int QUOTE_TEXT_LENGTH_MAX = 128;

  /**
   * When at the latest to send again a command that could not get a price, however long the quote
   * proxy pauses: an operator may end the pause.
   */
  public static final int RETRY_QUOTE_MILLIS_MAX = 5_000;

  private QuoteLimits() {}
}
