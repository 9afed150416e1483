package io.rialto.node.sequencer;

import io.rialto.node.ops.Limits;
import io.rialto.node.ops.NodeClock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * What a node knows of the other nodes' clocks. A reading is kept as the other clock's lead over
 * this node's monotonic time; so it says nothing of this node's own wall clock, which may be set at
 * any moment. Thread-safe.
 */
public final class PeerClocks {

  private record Reading(long leadMillis, long uncertaintyMillis, long takenNanos) {
    boolean counts(long nowNanos) {
      return nowNanos - takenNanos
          <= TimeUnit.MILLISECONDS.toNanos(Limits.CLOCK_READING_MILLIS_MAX);
    }

    boolean isClose(long millis, long nowNanos) {
      long theirs = TimeUnit.NANOSECONDS.toMillis(nowNanos) + leadMillis;
      return Math.abs(millis - theirs) - uncertaintyMillis <= Limits.CLOCK_SKEW_MILLIS_MAX;
    }
  }

  private final Leaders leaders;
  private final NodeClock clock;
  private final Map<String, Reading> readings = new ConcurrentHashMap<>();

  public PeerClocks(Leaders leaders, NodeClock clock) {
    this.leaders = leaders;
    this.clock = clock;
  }

  /**
   * Another node has just told its wall clock.
   *
   * @param askedNanos when it was asked
   */
  public void read(String node, long timeMillis, long askedNanos) {
    long nowNanos = clock.nanos();
    long halfNanos = (nowNanos - askedNanos) / 2;
    readings.put(
        node,
        new Reading(
            timeMillis - TimeUnit.NANOSECONDS.toMillis(askedNanos + halfNanos),
            TimeUnit.NANOSECONDS.toMillis(halfNanos) + 1,
            nowNanos));
  }

  /** Whether a node's clock was read within so many milliseconds. */
  public boolean wasReadWithin(String node, long millis) {
    Reading reading = readings.get(node);
    return reading != null
        && clock.nanos() - reading.takenNanos() <= TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** What the other clocks say of a time, in ms since 1970. Quick. */
  public ClockVerdict verdict(long millis) {
    long nowNanos = clock.nanos();
    Set<String> others = leaders.others();
    int close = 1;
    int far = 0;
    for (String other : others) {
      Reading reading = readings.get(other);
      if (reading != null && reading.counts(nowNanos)) {
        if (reading.isClose(millis, nowNanos)) {
          close++;
        } else {
          far++;
        }
      }
    }
    int members = others.size() + 1;
    int majority = members / 2 + 1;
    if (close >= majority) {
      return ClockVerdict.WITHIN;
    }
    return members - far < majority ? ClockVerdict.OUTSIDE : ClockVerdict.UNKNOWN;
  }
}
