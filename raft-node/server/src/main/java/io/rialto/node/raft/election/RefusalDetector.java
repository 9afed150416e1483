package io.rialto.node.raft.election;

import io.rialto.node.clock.ClockLimits;
import io.rialto.node.raft.RaftLimits;
import java.util.concurrent.TimeUnit;

/**
 * Detects a leader whose Ratis server refuses one entry after another. It still sends heartbeats,
 * so no follower calls an election, and nobody gets a reply. What Ratis keeps as a leader ends with
 * the term, so stepping down is the cure whatever the cause, even if this node is elected again.
 *
 * <p>An idle leader submits an entry every tick. Of a longer pause between two refusals only two
 * ticks count, because the leader then held its entries back itself, or its process was paused.
 * Thread-safe.
 *
 * <p>Refusals do not count during a leadership transfer, or while entries wait to be applied, as
 * under backpressure or a slow rule. A sole voter never steps down.
 */
public final class RefusalDetector {
  private static final long PAUSE_NANOS_MAX =
      TimeUnit.MILLISECONDS.toNanos(2L * ClockLimits.TICK_MILLIS);
  private static final long REFUSED_NANOS_MAX =
      TimeUnit.MILLISECONDS.toNanos(RaftLimits.REFUSED_MILLIS_MAX);

  private boolean isRefusing;
  private long latestNanos;
  private long refusedNanos;

  /** Ratis has taken an entry. */
  public synchronized void accepted() {
    isRefusing = false;
    refusedNanos = 0;
  }

  /**
   * Ratis has refused an entry. Returns true once for each {@link RaftLimits#REFUSED_MILLIS_MAX} of
   * refusals.
   *
   * @param isExpected whether the refusal has a cause that passes; the time around it does not
   *     count
   */
  public synchronized boolean refused(boolean isExpected, long nowNanos) {
    if (isRefusing && !isExpected) {
      refusedNanos += Math.min(nowNanos - latestNanos, PAUSE_NANOS_MAX);
    }
    isRefusing = !isExpected;
    latestNanos = nowNanos;
    if (refusedNanos < REFUSED_NANOS_MAX) {
      return false;
    }
    refusedNanos = 0;
    return true;
  }
}
