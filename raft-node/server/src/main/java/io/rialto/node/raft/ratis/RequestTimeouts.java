package io.rialto.node.raft.ratis;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.apache.ratis.util.function.CheckedRunnable;

/**
 * The timeouts of one sender's append requests, which all have the same duration. Ratis' own timer
 * wakes a thread for each, answered or not; these run when the sender is awake anyway, at most one
 * heartbeat interval late. The sender's thread only.
 */
final class RequestTimeouts implements TimeoutExecutor {
  private record Timeout(long dueNanos, Runnable task) {}

  private final Queue<Timeout> timeouts = new ArrayDeque<>();
  private final LongSupplier nanos;

  RequestTimeouts(LongSupplier nanos) {
    this.nanos = nanos;
  }

  @Override
  public <E extends Throwable> void onTimeout(
      TimeDuration timeout, CheckedRunnable<E> task, Consumer<E> failed) {
    long dueNanos = nanos.getAsLong() + timeout.toLong(TimeUnit.NANOSECONDS);
    timeouts.add(new Timeout(dueNanos, () -> run(task, failed)));
  }

  @SuppressWarnings("unchecked")
  private static <E extends Throwable> void run(CheckedRunnable<E> task, Consumer<E> failed) {
    try {
      task.run();
    } catch (Throwable failure) {
      failed.accept((E) failure);
    }
  }

  void runDue() {
    long nowNanos = nanos.getAsLong();
    while (!timeouts.isEmpty() && nowNanos - timeouts.element().dueNanos() >= 0) {
      timeouts.remove().task().run();
    }
  }

  @Override
  public int getTaskCount() {
    return timeouts.size();
  }
}
