package io.rialto.node.sequencer;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A token bucket for each user, kept as the time at which it is full again. It is in the leader's
 * memory, so a failover fills all of them. Thread-safe.
 */
public final class RateLimits {
  private static final int SWEEP_USERS_MIN = 1_024;

  private final Map<String, Long> fullAtNanos = new HashMap<>();
  private int sweepAt = SWEEP_USERS_MIN;

  /**
   * Takes a token if there is one.
   *
   * @param intervalNanos in which a token comes back
   * @param burst how many tokens a full bucket has
   * @return 0 if one was taken; else in how many milliseconds there is one
   */
  public synchronized int take(String user, long intervalNanos, long burst, long nowNanos) {
    long sizeNanos = intervalNanos * burst;
    // Under a limit that was lower, the bucket may have run emptier than this one can.
    long lackNanos =
        Math.min(sizeNanos, Math.max(0, fullAtNanos.getOrDefault(user, nowNanos) - nowNanos));
    long waitNanos = lackNanos + intervalNanos - sizeNanos;
    fullAtNanos.put(user, nowNanos + lackNanos + (waitNanos > 0 ? 0 : intervalNanos));
    if (fullAtNanos.size() >= sweepAt) {
      fullAtNanos.values().removeIf(fullAt -> fullAt - nowNanos <= 0);
      sweepAt = Math.max(SWEEP_USERS_MIN, 2 * fullAtNanos.size());
    }
    return waitNanos > 0 ? (int) TimeUnit.NANOSECONDS.toMillis(waitNanos) + 1 : 0;
  }
}
