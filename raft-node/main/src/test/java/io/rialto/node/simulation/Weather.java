package io.rialto.node.simulation;

/** What is wrong with the surroundings at the moment. */
final class Weather {
  /** The wall clock at the start of each run: 2026-01-01. */
  static final long START_MILLIS = 1_767_225_600_000L;

  private final boolean isFaultless;
  private boolean faultsOver;
  private boolean quotesDown;
  private boolean overloaded;
  private boolean hasSlowQuotes = true;
  private long readMillis;
  private long leapMillis;

  /**
   * @param isFaultless whether nodes, clocks and the network work throughout the run
   */
  Weather(boolean isFaultless) {
    this.isFaultless = isFaultless;
    faultsOver = isFaultless;
  }

  boolean isFaultless() {
    return isFaultless;
  }

  /** From here on nothing goes wrong any more. */
  void calm() {
    faultsOver = true;
    quotesDown = false;
    overloaded = false;
  }

  boolean faultsOver() {
    return faultsOver;
  }

  boolean quotesDown() {
    return quotesDown;
  }

  void quotesDown(boolean down) {
    quotesDown = down;
  }

  /** Whether a third of the prices take seconds, as at the legacy quote server. */
  boolean hasSlowQuotes() {
    return hasSlowQuotes;
  }

  void slowQuotes(boolean slow) {
    hasSlowQuotes = slow;
  }

  /** Whether the nodes have no room for commands. */
  boolean overloaded() {
    return overloaded;
  }

  void overload() {
    overloaded = true;
  }

  /** How long a node works on a read. */
  long readMillis() {
    return readMillis;
  }

  void slowReads(long millis) {
    readMillis = millis;
  }

  /** By how much all clocks, also the monotonic ones, are ahead of the run's time. */
  long leapMillis() {
    return leapMillis;
  }

  void leap(long millis) {
    leapMillis += millis;
  }
}
