package io.rialto.node.plugged;

import io.rialto.node.statemachine.RuleTimes;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * The rules that have returned while entries were applied: how long they took, and that the node
 * advances although an entry has not ended yet. Thread-safe.
 */
final class RuleProgress {
  /** The place of a rule that no command has asked for. Operations count from 1. */
  static final int CALLBACK = 0;

  /** Listeners judge by seconds, and a cheap rule should not pay for them. */
  private static final long ANNOUNCE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  // Guarded by this.
  private long count;
  private long announcedNanos;
  private long latestIndex;
  private long[] commandNanos = new long[16];
  private int places;
  private long callbackNanos;

  RuleProgress(long nowNanos) {
    announcedNanos = nowNanos;
  }

  void returned(long logIndex, int place, long tookNanos, long nowNanos) {
    if (record(logIndex, place, tookNanos, nowNanos)) {
      listeners.forEach(Runnable::run);
    }
  }

  /** Returns whether the listeners are due. */
  private synchronized boolean record(long logIndex, int place, long tookNanos, long nowNanos) {
    count++;
    if (logIndex != latestIndex) {
      Arrays.fill(commandNanos, 0, places, 0);
      latestIndex = logIndex;
      places = 0;
      callbackNanos = 0;
    }
    if (place == CALLBACK) {
      callbackNanos += tookNanos;
    } else {
      if (place > commandNanos.length) {
        commandNanos = Arrays.copyOf(commandNanos, 2 * place);
      }
      commandNanos[place - 1] = tookNanos;
      places = Math.max(places, place);
    }
    boolean isDue = nowNanos - announcedNanos >= ANNOUNCE_NANOS;
    if (isDue) {
      announcedNanos = nowNanos;
    }
    return isDue;
  }

  void listen(Runnable listener) {
    listeners.add(listener);
  }

  synchronized long count() {
    return count;
  }

  /** Only the latest entry's are kept: a leader submits none behind an entry with commands. */
  synchronized RuleTimes timesOf(long logIndex) {
    return logIndex == latestIndex
        ? new RuleTimes(Arrays.copyOf(commandNanos, places), callbackNanos)
        : RuleTimes.NONE;
  }
}
