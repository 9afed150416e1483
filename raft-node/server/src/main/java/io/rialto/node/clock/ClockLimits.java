package io.rialto.node.clock;

/** How often clocks are read and compared, and how far they may differ. */
public final class ClockLimits {
  /** An idle leader writes an entry this often, so that log time passes. */
  public static final int TICK_MILLIS = 1_000;

  /**
   * How far the leader's clock may be from those of a majority. Beyond it the leader writes no log
   * entries, since their time comes from its clock.
   *
   * @see "Limits: Members, backups and the archive"
   */
  public static final long CLOCK_SKEW_MILLIS_MAX = 2_000;

  /**
   * Log time that is further ahead of the clocks is reported as a problem: every new quote is too
   * old.
   */
  public static final long LOG_TIME_AHEAD_MILLIS_MAX = 60_000;

  /** Nodes read each other's clocks this often. */
  public static final long CLOCK_READ_MILLIS = 2_000;

  /** And this often while too few are known to judge by. */
  public static final long CLOCK_READ_AGAIN_MILLIS = 200;

  /** How long one reading may take; it can be wrong by half of that. */
  public static final long CLOCK_CALL_MILLIS_MAX = 2_000;

  /**
   * A peer whose clock has not been read for so long is unheard. A node that has not heard its
   * leader, or has applied nothing, for so long tells waiting clients to leave.
   */
  public static final long SILENCE_MILLIS_MAX = 2 * CLOCK_READ_MILLIS;

  /** How long commands wait at a leader that does not know a majority's clocks. */
  public static final long CLOCK_WAIT_MILLIS_MAX = 5_000;

  /** How often a leader whose clock is wrong tries to give leadership up. */
  public static final long STEP_DOWN_MILLIS = 5_000;

  private ClockLimits() {}
}
