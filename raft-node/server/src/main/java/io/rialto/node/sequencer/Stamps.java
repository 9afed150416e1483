package io.rialto.node.sequencer;

import io.rialto.node.ops.Limits;
import io.rialto.node.ops.NodeClock;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time stamps that a leader gives, and whether it may give any: only while its clock is close
 * to a majority's. While that is not known, commands wait a little; once it is known to be false,
 * they are sent back and leadership is given up. Used by the sequencer's thread.
 */
public final class Stamps {
  private static final Logger LOG = LoggerFactory.getLogger(Stamps.class);

  private final NodeClock clock;
  private final LongFunction<ClockVerdict> clocks;
  private final Runnable stepDown;

  private long electedMillis;
  private long electedNanos;
  private OptionalLong electedUptimeMillis;
  private long suspendedMillis;
  private long nextSuspendCheckNanos;
  private boolean doubted;
  private long doubtedSinceNanos;
  private long steppedDownNanos;
  private Refusal refusal;

  /**
   * @param clocks what the other nodes' clocks say of a time, in ms since 1970; quick
   * @param stepDown gives leadership up; returns at once
   */
  public Stamps(NodeClock clock, LongFunction<ClockVerdict> clocks, Runnable stepDown) {
    this.clock = clock;
    this.clocks = clocks;
    this.stepDown = stepDown;
    elected();
  }

  /** A term of this node begins. */
  synchronized void elected() {
    electedMillis = clock.millis();
    electedNanos = clock.nanos();
    electedUptimeMillis = clock.uptimeMillis();
    suspendedMillis = 0;
    nextSuspendCheckNanos = electedNanos;
    doubted = false;
    refusal = null;
    steppedDownNanos = electedNanos - TimeUnit.MILLISECONDS.toNanos(Limits.STEP_DOWN_MILLIS);
  }

  /**
   * The wall clock at the election plus the time that has passed since, so that a wall clock that
   * is set during a term moves nothing. Any thread.
   */
  public synchronized long millis() {
    long wallMillis = clock.millis();
    if (wallMillis - countedMillis() > Limits.CLOCK_SKEW_MILLIS_MAX
        && clock.nanos() - nextSuspendCheckNanos >= 0) {
      nextSuspendCheckNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(Limits.TICK_MILLIS);
      countSuspend(wallMillis);
    }
    return countedMillis();
  }

  private long countedMillis() {
    return electedMillis
        + suspendedMillis
        + TimeUnit.NANOSECONDS.toMillis(clock.nanos() - electedNanos);
  }

  /** Follows the wall clock as far as the operating system confirms that time has passed. */
  private void countSuspend(long wallMillis) {
    OptionalLong uptimeMillis = clock.uptimeMillis();
    if (uptimeMillis.isEmpty() || electedUptimeMillis.isEmpty()) {
      return;
    }
    long confirmedMillis =
        electedMillis + uptimeMillis.getAsLong() - electedUptimeMillis.getAsLong();
    long stepMillis = Math.min(wallMillis, confirmedMillis) - countedMillis();
    if (stepMillis > Limits.CLOCK_SKEW_MILLIS_MAX) {
      suspendedMillis += stepMillis;
      LOG.info("the host was suspended for {} s; timestamps follow its clock", stepMillis / 1000);
    }
  }

  /** The wall clock, if a majority confirms it. */
  OptionalLong confirmedWallMillis() {
    long millis = clock.millis();
    return clocks.apply(millis) == ClockVerdict.WITHIN
        ? OptionalLong.of(millis)
        : OptionalLong.empty();
  }

  /** Why nothing is taken now; null while commands may wait for their stamp. */
  Refusal refusal() {
    return refusal;
  }

  /** Whether an entry may be stamped now. */
  boolean allowed() {
    ClockVerdict verdict = clocks.apply(millis());
    if (verdict == ClockVerdict.WITHIN) {
      doubted = false;
      refusal = null;
      return true;
    }
    long nowNanos = clock.nanos();
    if (!doubted) {
      doubted = true;
      doubtedSinceNanos = nowNanos;
    }
    if (verdict == ClockVerdict.OUTSIDE) {
      refuse(
          "the leader's clock is more than "
              + Limits.CLOCK_SKEW_MILLIS_MAX
              + " ms from a majority's");
      giveUp(nowNanos);
    } else if (passed(doubtedSinceNanos, nowNanos, Limits.CLOCK_WAIT_MILLIS_MAX)) {
      refuse("the leader does not know the clocks of a majority");
    }
    return false;
  }

  private void refuse(String why) {
    if (refusal == null || !refusal.message().equals(why)) {
      LOG.error("no commands are taken: {}", why);
      refusal = Refusal.unavailable(why);
    }
  }

  private void giveUp(long nowNanos) {
    if (passed(steppedDownNanos, nowNanos, Limits.STEP_DOWN_MILLIS)) {
      steppedDownNanos = nowNanos;
      stepDown.run();
    }
  }

  private static boolean passed(long sinceNanos, long nowNanos, long millis) {
    return nowNanos - sinceNanos >= TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
