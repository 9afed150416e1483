package io.rialto.client.sdk;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The future of a call. It normally completes on the {@link ResultThread}, where other callers'
 * continuations can hold it up; a thread that waits for it then completes it itself. The result
 * thread may not wait for it, because it would wait for itself.
 */
final class ResultFuture<T> extends CompletableFuture<T> {

  private static final long SLICE_NANOS =
      TimeUnit.MILLISECONDS.toNanos(ClientLimits.RESULT_WAIT_MILLIS_MAX);

  private final ResultThread resultThread;

  /**
   * What completes the call's future, between the call's end and that. Dependent stages share it,
   * and so do not keep the call's result in memory.
   */
  private final AtomicReference<Runnable> completion;

  ResultFuture(ResultThread resultThread) {
    this(resultThread, new AtomicReference<>());
  }

  private ResultFuture(ResultThread resultThread, AtomicReference<Runnable> completion) {
    this.resultThread = resultThread;
    this.completion = completion;
  }

  /** Completes this future outside the event loop. */
  void deliver(T value) {
    deliver(value, () -> {});
  }

  /** The same, after a task that only the result thread runs. */
  void deliver(T value, Runnable before) {
    deliverBy(before, () -> complete(value));
  }

  void deliverFailure(Throwable failure) {
    deliverBy(() -> {}, () -> completeExceptionally(failure));
  }

  private void deliverBy(Runnable before, Runnable task) {
    completion.set(task);
    resultThread.run(
        () -> {
          before.run();
          task.run();
          completion.set(null);
        });
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new ResultFuture<>(resultThread, completion);
  }

  @Override
  public T join() {
    boolean interrupted = false;
    while (!isDone()) {
      try {
        await(Long.MAX_VALUE);
      } catch (InterruptedException notForJoin) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    await(Long.MAX_VALUE);
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    await(unit.toNanos(timeout));
    return super.get(0, unit);
  }

  private void await(long nanos) throws InterruptedException {
    for (long left = nanos; left > 0 && !isDone(); left -= SLICE_NANOS) {
      resultThread.refuseToBlock();
      // Read before the wait: the result thread has a whole slice to keep the results in order.
      Runnable overdue = completion.get();
      if (!isDoneWithin(Math.min(left, SLICE_NANOS)) && overdue != null) {
        resultThread.runInstead(overdue);
      }
    }
  }

  private boolean isDoneWithin(long nanos) throws InterruptedException {
    try {
      super.get(nanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | CancellationException failed) {
      return true;
    } catch (TimeoutException pending) {
      return false;
    }
  }
}
