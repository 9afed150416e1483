package io.rialto.node.trading.quotes;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Whether the quote proxies have stopped giving prices, as far as requests show. Any thread. */
final class QuoteOutage {
  private static final int FAILURES_MIN = 3;

  /** Without requests nothing is known, so an outage is not reported for longer. */
  private static final long KNOWN_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Set<String> failedSymbols = new HashSet<>();
  private int failuresInARow;
  private long failedNanos;

  synchronized void answered() {
    failuresInARow = 0;
    failedSymbols.clear();
  }

  /** A failure that may concern this symbol alone: its retries add nothing. */
  synchronized void symbolFailed(String symbol, long nowNanos) {
    if (nowNanos - failedNanos >= KNOWN_NANOS) {
      answered();
    }
    if (failuresInARow == FAILURES_MIN || failedSymbols.add(symbol)) {
      failed(nowNanos);
    }
  }

  synchronized void failed(long nowNanos) {
    failuresInARow = Math.min(failuresInARow + 1, FAILURES_MIN);
    failedNanos = nowNanos;
  }

  synchronized boolean isOn(long nowNanos) {
    return failuresInARow == FAILURES_MIN && nowNanos - failedNanos < KNOWN_NANOS;
  }
}
