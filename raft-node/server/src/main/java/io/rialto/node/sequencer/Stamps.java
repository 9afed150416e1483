package io.rialto.node.sequencer;

import io.rialto.node.clock.ClockLimits;
import io.rialto.node.clock.NodeClock;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time stamps that a leader gives, and whether it may give any: only while its clock is close
 * to a majority's. While that is not known, commands wait a little; once it is known to be false,
 * they are sent back and leadership is given up. Used by the sequencer's thread.
 *
 * <p>Some hosts, such as WSL 2, step their wall clock by a few seconds again and again. The leader
 * stays, and its stamps follow by running at most a ninth faster or slower than its monotonic
 * clock, and only as far as a majority's clocks agree. They do not follow a wall clock that is over
 * 10 s away until the next election or restart. A new leader starts from its wall clock, so log
 * time skips, or waits out, the rest of a correction.
 *
 * <p>After a suspend, the stamps follow the wall clock as far as the time since boot confirms, and
 * what was due meanwhile expires as after a restart. That is untested on macOS. A virtual machine
 * that was paused from outside, or WSL 2 on a sleeping laptop, may not count the pause. Its clock
 * then seems to jump, and a single node reports {@code clock-skew} until it is restarted.
 */
public final class Stamps {
  private static final Logger LOG = LoggerFactory.getLogger(Stamps.class);

  /** Stamps gain or lose 1 ms in this time: enough for a monotonic clock that loses a tenth. */
  private static final long SLEW_NANOS = TimeUnit.MILLISECONDS.toNanos(9);

  private final NodeClock clock;
  private final PeerClocks clocks;
  private final Runnable stepDown;

  private long electedMillis;
  private long electedNanos;
  private OptionalLong electedUptimeMillis;
  private long suspendedMillis;
  private long nextSuspendCheckNanos;
  private long slewedMillis;
  private long slewedUntilNanos;
  private boolean wasConfirmed;
  private boolean doubted;
  private long doubtedSinceNanos;
  private long steppedDownNanos;
  private Refusal refusal;

  /**
   * @param stepDown gives leadership up; returns at once
   */
  public Stamps(NodeClock clock, PeerClocks clocks, Runnable stepDown) {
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
    slewedMillis = 0;
    slewedUntilNanos = electedNanos;
    wasConfirmed = false;
    nextSuspendCheckNanos = electedNanos;
    doubted = false;
    refusal = null;
    steppedDownNanos = electedNanos - TimeUnit.MILLISECONDS.toNanos(ClockLimits.STEP_DOWN_MILLIS);
  }

  /**
   * The wall clock at the election plus the time that has passed since. It follows small
   * corrections of a majority's clocks gradually, and never goes back during a term. Any thread.
   */
  public synchronized long millis() {
    long wallMillis = clock.millis();
    if (wallMillis - countedMillis(clock.nanos()) > ClockLimits.CLOCK_SKEW_MILLIS_MAX
        && clock.nanos() - nextSuspendCheckNanos >= 0) {
      nextSuspendCheckNanos =
          clock.nanos() + TimeUnit.MILLISECONDS.toNanos(ClockLimits.TICK_MILLIS);
      countSuspend(wallMillis);
    }
    long nowNanos = clock.nanos();
    slew(nowNanos);
    return countedMillis(nowNanos);
  }

  private void slew(long nowNanos) {
    long millisMax = (nowNanos - slewedUntilNanos) / SLEW_NANOS;
    if (millisMax > 0) {
      slewedUntilNanos += millisMax * SLEW_NANOS;
      long correctionMillis = clocks.correctionMillis(countedMillis(nowNanos));
      slewedMillis += Math.max(-millisMax, Math.min(millisMax, correctionMillis));
    }
  }

  private long countedMillis(long nowNanos) {
    return electedMillis
        + slewedMillis
        + suspendedMillis
        + TimeUnit.NANOSECONDS.toMillis(nowNanos - electedNanos);
  }

  /** Follows the wall clock as far as the operating system confirms that time has passed. */
  private void countSuspend(long wallMillis) {
    OptionalLong uptimeMillis = clock.uptimeMillis();
    if (uptimeMillis.isEmpty() || electedUptimeMillis.isEmpty()) {
      return;
    }
    long confirmedMillis =
        electedMillis + slewedMillis + uptimeMillis.getAsLong() - electedUptimeMillis.getAsLong();
    long stepMillis = Math.min(wallMillis, confirmedMillis) - countedMillis(clock.nanos());
    if (stepMillis > ClockLimits.CLOCK_SKEW_MILLIS_MAX) {
      suspendedMillis += stepMillis;
      LOG.info("the host was suspended for {} s; timestamps follow its clock", stepMillis / 1000);
    }
  }

  /** The wall clock, if a majority confirms it. */
  OptionalLong confirmedWallMillis() {
    long millis = clock.millis();
    return clocks.verdict(millis) == ClockVerdict.WITHIN
        ? OptionalLong.of(millis)
        : OptionalLong.empty();
  }

  /** Why nothing is taken now; null while commands may wait for their stamp. */
  Refusal refusal() {
    return refusal;
  }

  /** Whether an entry may be stamped now. */
  boolean allowed() {
    long millis = millis();
    ClockVerdict verdict = clocks.verdict(millis);
    // Stamps that were right in this term may trail a correction; those that began wrong may not.
    if (verdict != ClockVerdict.WITHIN && wasConfirmed) {
      verdict = clocks.verdict(millis + clocks.correctionMillis(millis));
    }
    if (verdict == ClockVerdict.WITHIN) {
      wasConfirmed = true;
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
              + ClockLimits.CLOCK_SKEW_MILLIS_MAX
              + " ms from a majority's");
      giveUp(nowNanos);
    } else if (passed(doubtedSinceNanos, nowNanos, ClockLimits.CLOCK_WAIT_MILLIS_MAX)) {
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
    if (passed(steppedDownNanos, nowNanos, ClockLimits.STEP_DOWN_MILLIS)) {
      steppedDownNanos = nowNanos;
      stepDown.run();
    }
  }

  private static boolean passed(long sinceNanos, long nowNanos, long millis) {
    return nowNanos - sinceNanos >= TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
