package io.rialto.client.sdk;

import io.grpc.Deadline;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.RejectedExecutionException;

/**
 * A client's clock and threads. {@link ThreadScheduler} is the real one; tests and the simulation
 * run the same client on virtual time.
 */
interface Scheduler {

  /** The monotonic clock, in the form that gRPC's deadlines take. */
  Deadline.Ticker clock();

  /** The wall clock, which also advances while the host is suspended. */
  default long wallMillis() {
    return clock().nanoTime() / Wires.NANOS_PER_MILLI;
  }

  /**
   * Runs a task on the event loop: one at a time, in the order of the calls. Any thread.
   *
   * @throws RejectedExecutionException after {@link #shutdown}; a task that is accepted runs
   */
  void execute(Runnable task);

  /** Runs a task on the event loop after a delay, unless {@link #shutdown} comes first. */
  void schedule(long millis, Runnable task);

  /** Runs a task that completes futures, and so user code, outside the event loop. */
  void executeCallbacks(Runnable task);

  /**
   * Runs a short task after a delay, also while callbacks block and after {@link #shutdown}. Does
   * nothing where callbacks have no thread of their own.
   */
  default void watchCallbacks(long millis, Runnable check) {}

  /** Leaves the callback thread to its task; a new one, if allowed, begins with this one. */
  default void replaceCallbackThread(Runnable first) {}

  /** Whether the caller runs on the thread of {@link #executeCallbacks}. */
  boolean isCallbackThread();

  /** Blocks the caller until the queue has an element; null if the time passes first. */
  <T> T poll(BlockingQueue<T> queue, long millis) throws InterruptedException;

  /** Blocks the caller. */
  void sleep(long millis) throws InterruptedException;

  /** Drops delayed tasks; those that are due still run. */
  void shutdown();
}
