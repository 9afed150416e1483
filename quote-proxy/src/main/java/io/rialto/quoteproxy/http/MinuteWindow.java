package io.rialto.quoteproxy.http;

import java.util.Map;
import java.util.TreeMap;

/** Requests in a sliding minute, by the Unix second that they were sent in. Not thread-safe. */
final class MinuteWindow {
  private static final long SECOND_MILLIS = 1_000;

  private final TreeMap<Long, Long> bySecond = new TreeMap<>();

  /** Changes to it change the window. */
  Map<Long, Long> bySecond() {
    return bySecond;
  }

  long count() {
    return bySecond.values().stream().mapToLong(Long::longValue).sum();
  }

  void add(long nowMillis) {
    bySecond.merge(nowMillis / SECOND_MILLIS, 1L, Long::sum);
  }

  void removeLatest() {
    if (!bySecond.isEmpty()) {
      bySecond.compute(bySecond.lastKey(), (second, had) -> had == 1 ? null : had - 1);
    }
  }

  /** How long until one more request stays within a limit; a minute if the limit allows none. */
  long waitMillis(long limit, long nowMillis) {
    if (limit <= 0) {
      return RequestBudget.MINUTE_MILLIS;
    }
    long tooMany = count() + 1 - limit;
    long waitMillis = 0;
    for (Map.Entry<Long, Long> second : bySecond.entrySet()) {
      if (tooMany > 0) {
        tooMany -= second.getValue();
        waitMillis =
            (second.getKey() + 1) * SECOND_MILLIS + RequestBudget.MINUTE_MILLIS - nowMillis;
      }
    }
    return waitMillis;
  }

  /** Forgets what has left the window. The clock may have been set back. */
  void advance(long nowMillis) {
    long second = nowMillis / SECOND_MILLIS;
    while (!bySecond.isEmpty() && bySecond.lastKey() > second) {
      long requests = bySecond.pollLastEntry().getValue();
      bySecond.merge(second, requests, Long::sum);
    }
    bySecond.headMap(second - RequestBudget.MINUTE_MILLIS / SECOND_MILLIS).clear();
  }
}
