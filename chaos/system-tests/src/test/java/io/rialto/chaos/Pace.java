package io.rialto.chaos;

import com.google.common.util.concurrent.RateLimiter;
import java.time.Duration;

/**
 * How fast a load beside a test goes: as fast as it is answered around what the test does, and at a
 * trickle while the test only waits. Without a pause a load takes all processors, and a node beside
 * it needs several times as long to start. Thread-safe.
 */
public final class Pace {

  private static final Duration HURRY = Duration.ofMillis(1_500);
  private static final double TRICKLE_PER_SECOND = 15;

  private final RateLimiter trickle = RateLimiter.create(TRICKLE_PER_SECOND);
  private volatile long hurriedNanos = System.nanoTime();

  /** No pauses for a moment: a fault that comes now meets commands that are under way. */
  public void hurry() {
    hurriedNanos = System.nanoTime();
  }

  /** Returns when the next command is due. */
  public void awaitTurn() {
    if (System.nanoTime() - hurriedNanos > HURRY.toNanos()) {
      trickle.acquire();
    }
  }
}
