package io.rialto.node.sequencer;

import io.rialto.machine.plugin.RuleLimits;
import io.rialto.node.clock.ClockLimits;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.machine.chassis.EntryResult;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * When the next entry is submitted: not before the {@link Pace} allows, and even without commands
 * when a tick or the state machine's own work is due. Used by the sequencer's thread.
 */
final class EntrySchedule {
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(ClockLimits.TICK_MILLIS);

  private final NodeClock clock;
  private final LongSupplier logTimeMillis;
  private final Pace pace;
  private final LeaderState leader;
  private final BooleanSupplier isIdle;

  /** What is due is more than one entry may end: the next one must not wait for a tick. */
  private volatile boolean moreIsDue;

  /** The log time at which the state machine wants an entry. */
  private volatile long nextDueMillis = Long.MAX_VALUE;

  private long lastSubmitNanos;

  /**
   * @param logTimeMillis that of an entry which is stamped now
   * @param isIdle whether no entry is in flight
   */
  EntrySchedule(
      NodeClock clock,
      LongSupplier logTimeMillis,
      Pace pace,
      LeaderState leader,
      BooleanSupplier isIdle) {
    this.clock = clock;
    this.logTimeMillis = logTimeMillis;
    this.pace = pace;
    this.leader = leader;
    this.isIdle = isIdle;
  }

  /** The pause before the next entry counts from now. */
  void restart() {
    lastSubmitNanos = clock.nanos();
  }

  /** An entry of any leader has been applied. Any thread. */
  void applied(EntryResult result) {
    moreIsDue = result.moreIsDue();
    nextDueMillis = result.nextDueMillis();
  }

  boolean isMoreDue() {
    return moreIsDue;
  }

  /** Whether an entry is due even if it is empty. */
  boolean isTickDue() {
    return isIdle.getAsBoolean()
        && (moreIsDue || millisUntilDue() <= 0 || clock.nanos() - lastSubmitNanos >= TICK_NANOS);
  }

  /** For how long no entry is submitted, because a follower is behind. */
  long holdNanos() {
    if (!leader.isActive()) {
      return 0;
    }
    long now = clock.nanos();
    return Math.max(0, pace.holdNanos(now) - (now - lastSubmitNanos));
  }

  /** Until the next entry may be due, at most. */
  long waitMillis() {
    long holdMillis = TimeUnit.NANOSECONDS.toMillis(holdNanos());
    return holdMillis > 0
        ? holdMillis + 1
        : Math.max(1, Math.min(ClockLimits.TICK_MILLIS / 4, millisUntilDue()));
  }

  /** Until the entry that the state machine has asked for. An entry in flight will ask again. */
  private long millisUntilDue() {
    long dueMillis = nextDueMillis;
    if (dueMillis == Long.MAX_VALUE || !isIdle.getAsBoolean() || !leader.takesCommands()) {
      return Long.MAX_VALUE;
    }
    long pausedMillis = TimeUnit.NANOSECONDS.toMillis(clock.nanos() - lastSubmitNanos);
    return Math.max(
        RuleLimits.DUE_PAUSE_MILLIS_MIN - pausedMillis, dueMillis - logTimeMillis.getAsLong());
  }
}
