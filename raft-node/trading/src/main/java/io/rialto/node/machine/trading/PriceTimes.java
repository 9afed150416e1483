package io.rialto.node.machine.trading;

import io.rialto.proto.calls.Closing;
import java.util.stream.LongStream;

/**
 * The times of one ranking's prices. Comparing a price with the others tells a frozen feed from a
 * closed market, without a calendar.
 */
record PriceTimes(long medianMillis, long newestMillis) {
  private static final long BEHIND_MEDIAN_MILLIS_MAX = 2 * 3_600_000L;

  /** More than a market trades after hours, and less than it is closed overnight. */
  private static final long BEHIND_NEWEST_MILLIS_MAX = 5 * 3_600_000L;

  static PriceTimes of(LongStream millis) {
    long[] times = millis.sorted().toArray();
    return times.length == 0
        ? new PriceTimes(0, 0)
        : new PriceTimes(times[times.length / 2], times[times.length - 1]);
  }

  /** Of the prices that count in a closing. */
  static PriceTimes of(ClosingRows rows, Closing closing) {
    LongStream.Builder times = LongStream.builder();
    rows.stocks(
        closing,
        "",
        stock -> {
          stock.best().ifPresent(price -> times.add(price.timeMillis()));
          return true;
        });
    return of(times.build());
  }

  boolean areHoursAfter(long priceMillis) {
    return medianMillis - priceMillis > BEHIND_MEDIAN_MILLIS_MAX
        || newestMillis - priceMillis > BEHIND_NEWEST_MILLIS_MAX;
  }
}
