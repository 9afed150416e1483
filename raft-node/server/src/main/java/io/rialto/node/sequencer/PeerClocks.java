package io.rialto.node.sequencer;

import io.rialto.node.clock.ClockLimits;
import io.rialto.node.clock.NodeClock;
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
  /** A reading of a peer's clock counts for this long. */
  private static final long CLOCK_READING_MILLIS_MAX = 15_000;

  /** A wall clock that is further from the stamps has jumped, and is not followed. */
  private static final long CORRECTION_MILLIS_MAX = 10_000;

  /** A smaller difference may come from reading two clocks one after the other. */
  private static final long CORRECTION_MILLIS_MIN = 20;

  private record Reading(
      long leadMillis, long uncertaintyMillis, long takenNanos, long ownLeadMillis) {
    long millisAt(long nowNanos) {
      return TimeUnit.NANOSECONDS.toMillis(nowNanos) + leadMillis;
    }

    boolean counts(long nowNanos) {
      return nowNanos - takenNanos <= TimeUnit.MILLISECONDS.toNanos(CLOCK_READING_MILLIS_MAX);
    }

    boolean isClose(long millis, long nowNanos) {
      return Math.abs(millis - millisAt(nowNanos)) - uncertaintyMillis
          <= ClockLimits.CLOCK_SKEW_MILLIS_MAX;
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
            nowNanos,
            ownLeadMillis()));
  }

  private long ownLeadMillis() {
    return clock.millis() - TimeUnit.NANOSECONDS.toMillis(clock.nanos());
  }

  private static boolean isCorrection(long millis) {
    return Math.abs(millis) >= CORRECTION_MILLIS_MIN && Math.abs(millis) <= CORRECTION_MILLIS_MAX;
  }

  /**
   * What to add to a time to move it towards this node's wall clock, as far as a majority's clocks
   * lie in that direction. 0 if the wall clock has jumped.
   */
  long correctionMillis(long millis) {
    long ownMillis = clock.millis() - millis;
    if (!isCorrection(ownMillis)) {
      return 0;
    }
    long nowNanos = clock.nanos();
    int sign = Long.signum(ownMillis);
    long[] distances =
        leaders.others().stream()
            .map(readings::get)
            .mapToLong(
                reading ->
                    reading != null && reading.counts(nowNanos)
                        ? sign * (reading.millisAt(nowNanos) - millis) - reading.uncertaintyMillis()
                        : 0)
            .sorted()
            .toArray();
    // The upper half of the others and this node are a majority.
    return distances.length == 0
        ? ownMillis
        : sign * Math.max(0, Math.min(Math.abs(ownMillis), distances[distances.length / 2]));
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
        } else if (!isCorrection(ownLeadMillis() - reading.ownLeadMillis())) {
          // Otherwise the other clock may have been corrected too since it was read.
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
