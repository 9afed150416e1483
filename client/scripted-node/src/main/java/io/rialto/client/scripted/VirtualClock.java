package io.rialto.client.scripted;

import io.grpc.Context;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * An event loop on virtual time, without a thread: whoever submits a task runs it and all that
 * follows from it. Time skips from timer to timer until none is left, so a call that ends at a
 * deadline returns at once; after {@link #hold} it passes only with {@link #advance}. Thread-safe.
 *
 * <p>Its methods are those of the SDK's package-private {@code Scheduler}.
 */
public class VirtualClock extends Deadline.Ticker {

  private record Timer(long dueNanos, long order, Runnable task) {}

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Queue<Timer> timers =
      new PriorityQueue<>(
          Comparator.comparingLong(Timer::dueNanos).thenComparingLong(Timer::order));
  private long nowNanos;
  private long targetNanos;
  private long scheduled;
  private boolean held;
  private boolean running;

  /** From now on time passes only when it is told to. */
  public synchronized void hold() {
    held = true;
  }

  /** Runs the timers that become due on the way. */
  public void advance(Duration time) {
    synchronized (this) {
      targetNanos = Math.max(nowNanos, targetNanos) + time.toNanos();
    }
    execute(() -> {});
  }

  /** Since this clock was made. */
  public Duration elapsed() {
    return Duration.ofNanos(nanoTime());
  }

  @Override
  public synchronized long nanoTime() {
    return nowNanos;
  }

  public Deadline.Ticker clock() {
    return this;
  }

  public void execute(Runnable task) {
    synchronized (this) {
      tasks.add(task);
      if (running) {
        return;
      }
      running = true;
    }
    for (Runnable next = next(); next != null; next = next()) {
      // The caller may be a scripted node, whose call's context is not the client's.
      Context.ROOT.run(next);
    }
  }

  private synchronized Runnable next() {
    if (!tasks.isEmpty()) {
      return tasks.remove();
    }
    if (!timers.isEmpty() && (!held || timers.element().dueNanos() <= targetNanos)) {
      nowNanos = timers.element().dueNanos();
      return timers.remove().task();
    }
    nowNanos = Math.max(nowNanos, targetNanos);
    running = false;
    return null;
  }

  public synchronized void schedule(long millis, Runnable task) {
    timers.add(new Timer(nowNanos + TimeUnit.MILLISECONDS.toNanos(millis), scheduled++, task));
  }

  /** Forgets a timer, so that time does not skip to it. */
  synchronized void cancel(Runnable task) {
    timers.removeIf(timer -> timer.task().equals(task));
  }

  public void executeCallbacks(Runnable task) {
    task.run();
  }

  public boolean isCallbackThread() {
    return false;
  }

  /** For a queue that an {@link InMemoryNetwork} fills: what is not there yet never comes. */
  public <T> T poll(BlockingQueue<T> queue, long millis) {
    if (queue.isEmpty()) {
      sleep(millis);
    }
    return queue.poll();
  }

  public void sleep(long millis) {
    advance(Duration.ofMillis(millis));
  }

  public void shutdown() {
    // Other clients may share this clock.
  }
}
