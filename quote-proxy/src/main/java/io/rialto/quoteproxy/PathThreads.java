package io.rialto.quoteproxy;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Paths have threads of their own in proxy and simulator, so that no quote waits for one. */
public final class PathThreads {
  private PathThreads() {}

  /** Rejects a task beyond the limits. Idle threads end. */
  public static ExecutorService bounded(ThreadFactory threads) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            Limits.PATH_CALLS_MAX,
            Limits.PATH_CALLS_MAX,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(Limits.PATH_CALLS_WAITING_MAX),
            threads);
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** For a call that arrives now and may take so long, by {@link System#nanoTime}. */
  public static long deadlineNanos(long millis) {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
