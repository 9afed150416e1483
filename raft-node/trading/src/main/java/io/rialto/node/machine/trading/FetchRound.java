package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * Measures how long the final closing takes to fetch each stock once. The source's budget decides
 * that, and only the leader knows it. So a round is one turn, plus the gaps between the stocks'
 * first fetches. A gap of more than a turn is an outage, and does not count.
 */
final class FetchRound {
  /** For the source to answer. */
  private static final long FETCH_MILLIS = 10_000;

  private final Settings settings;
  private long millis;
  private long lastFetchMillis;

  FetchRound(Settings settings, long millis) {
    this.settings = settings;
    this.millis = millis;
  }

  /** A round in which no stock waits for another. */
  static long turnMillis(Settings settings) {
    return Math.min(
            settings.rules().getPriceIntervalMillis(), MachineLimits.CLOSING_WINDOW_MILLIS_MAX)
        + FETCH_MILLIS;
  }

  /** 0 for a closing that follows the {@link DailyPriceChoice}. */
  long millis() {
    return millis;
  }

  void firstFetchAt(long fetchedMillis) {
    long gapMillis = Math.max(0, fetchedMillis - lastFetchMillis);
    lastFetchMillis += gapMillis;
    millis += gapMillis <= turnMillis(settings) ? gapMillis : 0;
  }

  /** Its length is in the closing's header. */
  RowEncoder encodeInto(RowEncoder row) {
    return millis == 0 ? row : row.number(lastFetchMillis);
  }

  void restore(RowDecoder row) {
    lastFetchMillis = millis == 0 ? 0 : row.number();
  }
}
