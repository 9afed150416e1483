package io.rialto.client.sdk;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the commands and administrative changes that a client must finish before it closes.
 * Thread-safe.
 *
 * <p>A command ends on the loop, which runs no user code, and not when its result is delivered. So
 * any other thread can wait for the commands, also in a continuation.
 */
final class AcceptedCommands {

  /** How long after its deadline a command is awaited that a failure of the loop has lost. */
  private static final long OVERDUE_MILLIS_MAX = 1_000;

  private final AtomicLong unfinished = new AtomicLong();
  private final AtomicLong longestMillis = new AtomicLong();
  private final CountDownLatch finished = new CountDownLatch(1);
  private volatile boolean isClosing;

  /**
   * Counts a command until {@link #ended}; false if the client is closing.
   *
   * @param deadlineMillis from now on
   */
  boolean accept(long deadlineMillis) {
    if (isClosing) {
      return false;
    }
    if (deadlineMillis > longestMillis.get()) {
      longestMillis.accumulateAndGet(deadlineMillis, Math::max);
    }
    unfinished.incrementAndGet();
    // A close that began meanwhile may have missed the increment.
    if (isClosing) {
      ended();
      return false;
    }
    return true;
  }

  /** To be called after the result has been handed to the {@link ResultThread}. */
  void ended() {
    if (unfinished.decrementAndGet() == 0 && isClosing) {
      finished.countDown();
    }
  }

  boolean isClosing() {
    return isClosing;
  }

  /** Accepts no more, and waits for the others. An interrupt ends the wait, and stays set. */
  void finish() {
    isClosing = true;
    if (unfinished.get() == 0) {
      return;
    }
    try {
      long millis = Math.max(longestMillis.get(), longestMillis.get() + OVERDUE_MILLIS_MAX);
      var unused = finished.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Accepts no more, and lets nobody wait. */
  void abandon() {
    isClosing = true;
    finished.countDown();
  }
}
