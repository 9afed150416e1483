package io.rialto.client.sdk;

import io.grpc.Deadline;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The system's clock and two daemon threads: the event loop, and one that completes futures. */
final class ThreadScheduler implements Scheduler {

  private static final AtomicInteger NUMBER = new AtomicInteger();

  private final ScheduledThreadPoolExecutor loop;
  private final ThreadPoolExecutor callbacks;
  private volatile Thread callbackThread;

  ThreadScheduler() {
    this(new ScheduledThreadPoolExecutor(1));
  }

  /**
   * @param loop with one thread, not yet started
   */
  ThreadScheduler(ScheduledThreadPoolExecutor loop) {
    String name = "rialto-client-" + NUMBER.incrementAndGet();
    this.loop = loop;
    loop.setThreadFactory(task -> daemon(task, name));
    loop.setRemoveOnCancelPolicy(true);
    loop.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    callbacks =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> {
              callbackThread = daemon(task, name + "-results");
              return callbackThread;
            },
            (task, ended) -> task.run());
  }

  private static Thread daemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public Deadline.Ticker clock() {
    return Deadline.getSystemTicker();
  }

  /**
   * Excludes {@link #shutdown}: a scheduled executor that terminates during this call neither runs
   * nor rejects the task.
   */
  @Override
  public synchronized void execute(Runnable task) {
    loop.execute(task);
  }

  @Override
  public void schedule(long millis, Runnable task) {
    if (!loop.isShutdown()) {
      loop.schedule(task, millis, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void executeCallbacks(Runnable task) {
    callbacks.execute(task);
  }

  @Override
  public boolean isCallbackThread() {
    return Thread.currentThread().equals(callbackThread);
  }

  @Override
  public <T> T poll(BlockingQueue<T> queue, long millis) throws InterruptedException {
    return queue.poll(millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public void sleep(long millis) throws InterruptedException {
    Thread.sleep(millis);
  }

  @Override
  public synchronized void shutdown() {
    callbacks.shutdown();
    loop.shutdown();
  }
}
