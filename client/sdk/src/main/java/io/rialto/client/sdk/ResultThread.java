package io.rialto.client.sdk;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The thread on which a client's futures complete, so that user code never runs on the loop. Its
 * queue is bounded by the commands in flight. After its end, futures complete on whoever completes
 * them.
 *
 * <p>It is woken for the first result of many, not for each. If one continuation blocks it while
 * results wait, a new thread takes over, and the old one ends with that continuation.
 */
final class ResultThread {

  private static final int RESULTS_A_TURN = 128;

  /** A block is measured in several checks, so that a pause of the whole JVM is not one. */
  private static final int CHECKS_A_BLOCK = 10;

  private final ConcurrentLinkedQueue<Runnable> results = new ConcurrentLinkedQueue<>();

  /** Null while the thread rests. */
  private final AtomicReference<Drain> current = new AtomicReference<>();

  private final AtomicBoolean watched = new AtomicBoolean();
  private final Set<Thread> standIns = ConcurrentHashMap.newKeySet();

  /** Those that run results now, also after another has taken over. Its monitor tells of an end. */
  private final Set<Thread> draining = ConcurrentHashMap.newKeySet();

  private final AtomicLong delivered = new AtomicLong();
  private final Runnable afterSome;
  private final Scheduler scheduler;

  /**
   * @param afterSome run after each few results, and before the thread rests
   */
  ResultThread(Scheduler scheduler, Runnable afterSome) {
    this.afterSome = afterSome;
    this.scheduler = scheduler;
  }

  boolean isCurrent() {
    return scheduler.isCallbackThread() || standIns.contains(Thread.currentThread());
  }

  /**
   * Runs a task that is held up on the caller's thread; continuations meet the same rules there.
   */
  void runInstead(Runnable task) {
    standIns.add(Thread.currentThread());
    try {
      task.run();
    } finally {
      standIns.remove(Thread.currentThread());
    }
  }

  /** Throws {@link IllegalStateException} in a continuation that runs on this thread. */
  void refuseToBlock() {
    if (isCurrent()) {
      throw new IllegalStateException(
          "a result's continuation must not block: submit, and chain on the future");
    }
  }

  void run(Runnable task) {
    results.add(task);
    wake();
    watch();
  }

  /**
   * Waits until no result waits and no continuation runs, or until a deadline on the scheduler's
   * clock. It runs none itself, because one may block for good. In a continuation, which would wait
   * for itself, it returns at once.
   */
  void awaitDelivery(long deadlineNanos) throws InterruptedException {
    if (isCurrent() || draining.contains(Thread.currentThread())) {
      return;
    }
    synchronized (draining) {
      // In this order: a thread is listed before it takes a result.
      while (!results.isEmpty() || !draining.isEmpty()) {
        long leftNanos = deadlineNanos - scheduler.clock().nanoTime();
        if (leftNanos <= 0) {
          return;
        }
        TimeUnit.NANOSECONDS.timedWait(draining, leftNanos);
      }
    }
  }

  /**
   * Waits for the results that are queued or running now, unless no continuation ends for a while.
   * Later results do not prolong it. An interrupt ends the wait, and stays set.
   */
  void awaitBacklog() {
    long before = delivered.get();
    long last = before + results.size() + draining.size();
    try {
      while (before < last) {
        awaitDelivery(
            scheduler.clock().nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(ClientLimits.BACKLOG_STALL_MILLIS_MAX));
        if (delivered.get() == before) {
          return;
        }
        before = delivered.get();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void wake() {
    if (!results.isEmpty() && current.get() == null) {
      Drain drain = new Drain();
      if (current.compareAndSet(null, drain)) {
        scheduler.executeCallbacks(drain);
      }
    }
  }

  private void watch() {
    if (!results.isEmpty() && !watched.get() && watched.compareAndSet(false, true)) {
      checkLater(results.peek(), 1);
    }
  }

  private void checkLater(Runnable first, int checks) {
    scheduler.watchCallbacks(
        ClientLimits.CALLBACK_MILLIS_MAX / CHECKS_A_BLOCK, () -> check(first, checks));
  }

  /** The thread is blocked for as long as the same result is the first to wait. */
  private void check(Runnable first, int checks) {
    boolean isBlocked = first != null && first.equals(results.peek());
    if (isBlocked && checks < CHECKS_A_BLOCK) {
      checkLater(first, checks + 1);
      return;
    }
    if (isBlocked) {
      scheduler.replaceCallbackThread(this::takeOver);
    }
    watched.set(false);
    watch();
  }

  private void takeOver() {
    Drain drain = new Drain();
    current.set(drain);
    drain.run();
  }

  /** Runs results until none is left, or until another thread has taken over. */
  private final class Drain implements Runnable {

    /** What throws is the caller's own affair: the results behind it are not lost. */
    @Override
    public void run() {
      draining.add(Thread.currentThread());
      try {
        while (isInCharge() && !results.isEmpty()) {
          runSome();
        }
      } finally {
        current.compareAndSet(this, null);
        synchronized (draining) {
          draining.remove(Thread.currentThread());
          draining.notifyAll();
        }
        wake();
      }
    }

    private boolean isInCharge() {
      return equals(current.get());
    }

    private void runSome() {
      try {
        Runnable task = results.poll();
        for (int run = 1; task != null; run++) {
          task.run();
          delivered.incrementAndGet();
          task = run < RESULTS_A_TURN && isInCharge() ? results.poll() : null;
        }
      } finally {
        afterSome.run();
      }
    }
  }
}
