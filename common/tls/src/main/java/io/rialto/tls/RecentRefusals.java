package io.rialto.tls;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The refused peers of the last minute, and when to log each. Anybody can present a certificate, so
 * their number is bounded. Thread-safe.
 */
final class RecentRefusals {
  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  private record Times(long loggedNanos, long latestNanos) {}

  private final int peersMax;
  private final Map<RefusedPeer, Times> recent = new LinkedHashMap<>();

  RecentRefusals(int peersMax) {
    this.peersMax = peersMax;
  }

  /** Records a refusal if there is room, and returns whether to log it. */
  synchronized boolean add(RefusedPeer refusal, long nowNanos) {
    expire(nowNanos);
    Times before = recent.get(refusal);
    if (before == null && recent.size() >= peersMax) {
      return false;
    }
    boolean isDue = before == null || nowNanos - before.loggedNanos() >= MINUTE_NANOS;
    recent.put(refusal, new Times(isDue ? nowNanos : before.loggedNanos(), nowNanos));
    return isDue;
  }

  synchronized List<RefusedPeer> list(long nowNanos) {
    expire(nowNanos);
    return List.copyOf(recent.keySet());
  }

  private void expire(long nowNanos) {
    recent.values().removeIf(times -> nowNanos - times.latestNanos() >= MINUTE_NANOS);
  }
}
