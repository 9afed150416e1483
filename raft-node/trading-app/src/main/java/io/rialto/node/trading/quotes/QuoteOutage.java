package io.rialto.node.trading.quotes;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Whether the quote proxies have stopped giving prices, as far as requests show. Any thread. */
final class QuoteOutage {
  private static final int FAILURES_MIN = 3;

  /** Without requests nothing is known, so an outage is not reported for longer. */
  private static final long KNOWN_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final int WARNINGS_MAX = 3;

  private final Set<String> failedSymbols = new HashSet<>();
  private int failuresInARow;
  private long failedNanos;
  private int unanswered;

  synchronized void answered() {
    unanswered = 0;
    forgetFailures();
  }

  /** Counts a request that got no quote. Only the first few since the last answer are news. */
  synchronized boolean countUnanswered() {
    unanswered = Math.min(unanswered + 1, WARNINGS_MAX + 1);
    return unanswered <= WARNINGS_MAX;
  }

  private void forgetFailures() {
    failuresInARow = 0;
    failedSymbols.clear();
  }

  /** A failure that may concern this symbol alone: its retries add nothing. */
  synchronized void symbolFailed(String symbol, long nowNanos) {
    if (nowNanos - failedNanos >= KNOWN_NANOS) {
      forgetFailures();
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
