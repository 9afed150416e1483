package io.rialto.client.sdk;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * The one thread that owns a client's state. A task that throws breaks the client: {@code broken}
 * is told.
 */
final class Loop implements Executor {

  private final Scheduler scheduler;
  private volatile Consumer<Throwable> broken = failure -> {};

  Loop(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  void whenBroken(Consumer<Throwable> listener) {
    broken = listener;
  }

  /** After the loop's end the task runs on the calling thread, and finds the client closed. */
  @Override
  public void execute(Runnable task) {
    Runnable guarded = guarded(task);
    try {
      scheduler.execute(guarded);
    } catch (RejectedExecutionException ended) {
      guarded.run();
    }
  }

  /** To be called on the loop. Dropped if the client is closed before. */
  void after(long millis, Runnable task) {
    scheduler.schedule(Math.max(0, millis), guarded(task));
  }

  void shutdown() {
    scheduler.shutdown();
  }

  /**
   * gRPC and the executor would log and drop what a task throws; the client must not go on with
   * half a change.
   */
  Runnable guarded(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException | Error failure) {
        broken.accept(failure);
      }
    };
  }
}
