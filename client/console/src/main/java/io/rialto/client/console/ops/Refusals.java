package io.rialto.client.console.ops;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the requests that the console itself has refused. Thread-safe. */
public final class Refusals {

  /** In lower case these are the values of a metric's label. */
  public enum Reason {
    HOST,
    ORIGIN,
    METHOD,
    NO_ROUTE,
    TOO_LARGE,
    CONCURRENCY,
    DENIED,
    LOGIN_THROTTLE
  }

  private final Map<Reason, Long> counts = new ConcurrentHashMap<>();

  public void add(Reason reason) {
    counts.merge(reason, 1L, Long::sum);
  }

  public long count(Reason reason) {
    return counts.getOrDefault(reason, 0L);
  }
}
