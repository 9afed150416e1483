package io.rialto.node.ingress.reads;

import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.process.Schedulers;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads that read the state: bounded, with bounded queues that refuse what is too much.
 * Callers take turns. A read whose caller has left fails with a refusal instead of running.
 */
public final class ReadThreads implements AutoCloseable {
  private final ThreadPoolExecutor points =
      pool("rialto-read", ReadLimits.READ_THREADS, IngressLimits.READS_WAITING_MAX);
  private final ThreadPoolExecutor scans =
      pool("rialto-scan", ReadLimits.SCANS_MAX, ReadLimits.SCANS_WAITING_MAX);
  private final FairQueue pointQueue = new FairQueue(points);
  private final FairQueue scanQueue = new FairQueue(scans);

  /** Runs a read of a single account once {@code ready} has completed. */
  public CompletableFuture<Void> point(
      ReadCaller caller, CompletableFuture<?> ready, Runnable read) {
    return inTurn(pointQueue, caller, ready, read);
  }

  /** The same for a dump or a reading of all accounts, which may wait for its reader. */
  public CompletableFuture<Void> scan(
      ReadCaller caller, CompletableFuture<?> ready, Runnable read) {
    return inTurn(scanQueue, caller, ready, read);
  }

  /** The same for a scan that waits for nothing but a thread. */
  public CompletableFuture<Void> scan(ReadCaller caller, Runnable read) {
    return scan(caller, CompletableFuture.completedFuture(null), read);
  }

  private static CompletableFuture<Void> inTurn(
      FairQueue queue, ReadCaller caller, CompletableFuture<?> ready, Runnable read) {
    return ready.thenRunAsync(
        () -> {
          caller.requirePresent();
          read.run();
        },
        task -> queue.execute(caller, task));
  }

  /** Whether a scan waits for a thread. */
  public boolean isScanQueued() {
    return !scans.getQueue().isEmpty();
  }

  @Override
  public void close() {
    points.shutdown();
    scans.shutdownNow();
    try {
      // A scan that still ran would read a state that is closed next.
      scans.awaitTermination(Schedulers.STOP_MILLIS_MAX, TimeUnit.MILLISECONDS);
      points.awaitTermination(Schedulers.STOP_MILLIS_MAX, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static ThreadPoolExecutor pool(String name, int threads, int waiting) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads, threads, 30, TimeUnit.SECONDS, new ArrayBlockingQueue<>(waiting), named(name));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** Daemon threads of a name and a number. */
  public static ThreadFactory named(String name) {
    AtomicInteger made = new AtomicInteger();
    return task -> {
      Thread thread = new Thread(task, name + "-" + made.incrementAndGet());
      thread.setDaemon(true);
      return thread;
    };
  }
}
