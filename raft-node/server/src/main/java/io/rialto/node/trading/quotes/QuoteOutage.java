package io.rialto.node.trading.quotes;

import java.util.concurrent.TimeUnit;

/** Whether the quote proxies have stopped giving prices, as far as requests show. Any thread. */
final class QuoteOutage {
  private static final int FAILURES_MIN = 3;

  /** Without requests nothing is known, so an outage is not reported for longer. */
  private static final long KNOWN_NANOS = TimeUnit.MINUTES.toNanos(1);

  private int failuresInARow;
  private long failedNanos;

  synchronized void answered() {
    failuresInARow = 0;
  }

  synchronized void failed(long nowNanos) {
    failuresInARow = Math.min(failuresInARow + 1, FAILURES_MIN);
    failedNanos = nowNanos;
  }

  synchronized boolean isOn(long nowNanos) {
    return failuresInARow == FAILURES_MIN && nowNanos - failedNanos < KNOWN_NANOS;
  }
}
