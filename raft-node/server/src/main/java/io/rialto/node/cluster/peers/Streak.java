package io.rialto.node.cluster.peers;

import io.rialto.node.clock.ClockLimits;
import io.rialto.node.clock.NodeClock;
import java.util.concurrent.TimeUnit;

/**
 * For how long something has kept happening, without a pause of {@link
 * ClockLimits#SILENCE_MILLIS_MAX}. A pause ends the streak even if nobody has looked meanwhile.
 * Thread-safe.
 */
final class Streak {
  private static final long PAUSE_NANOS =
      TimeUnit.MILLISECONDS.toNanos(ClockLimits.SILENCE_MILLIS_MAX);

  private final NodeClock clock;

  // Guarded by this.
  private long firstNanos;
  private long latestNanos;

  Streak(NodeClock clock) {
    this.clock = clock;
    latestNanos = clock.nanos() - PAUSE_NANOS;
  }

  /** It has happened again. */
  synchronized void extend() {
    long nowNanos = clock.nanos();
    if (nowNanos - latestNanos >= PAUSE_NANOS) {
      firstNanos = nowNanos;
    }
    latestNanos = nowNanos;
  }

  /** 0 before the first time, and in a pause that is too long. */
  synchronized long millis() {
    long nowNanos = clock.nanos();
    return nowNanos - latestNanos >= PAUSE_NANOS
        ? 0
        : TimeUnit.NANOSECONDS.toMillis(nowNanos - firstNanos);
  }
}
