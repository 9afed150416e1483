package io.rialto.client.console.api;

import io.rialto.client.console.ops.ConsoleLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Makes reads of history take turns, because each buffers a page here and holds a scan slot on a
 * node. The route policy bounds how many wait. Thread-safe.
 */
final class HistoryQueue {
  /** The caller of each read in progress. Guarded by this. */
  private final List<String> reading = new ArrayList<>();

  /**
   * Waits for a turn, which {@link #leave} must end; false if none came in time.
   *
   * @param caller empty for an anonymous one, for whom only the total counts
   */
  synchronized boolean enter(String caller, long waitMillis) throws InterruptedException {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    while (isFullFor(caller)) {
      long leftNanos = endNanos - System.nanoTime();
      if (leftNanos <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
    }
    reading.add(caller);
    return true;
  }

  private boolean isFullFor(String caller) {
    return reading.size() >= ConsoleLimits.API_HISTORY_READS_MAX
        || (!caller.isEmpty()
            && Collections.frequency(reading, caller)
                >= ConsoleLimits.API_HISTORY_CALLER_READS_MAX);
  }

  synchronized void leave(String caller) {
    reading.remove(caller);
    notifyAll();
  }
}
