package io.rialto.chaos.run;

import io.rialto.chaos.fault.Fault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Carries intervals out: each fault on a thread of its own, because the healing of one may have to
 * wait for that of another. When an interval returns, all is mended.
 */
final class FaultIntervals implements AutoCloseable {

  private final FaultSource source;
  private final RunFaults runFaults;
  private final Problems problems;
  private final Consumer<String> progress;
  private final CountDownLatch ending;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(task -> new Thread(task, "chaos-fault"));

  /**
   * @param ending as soon as it is open, faults are healed before their time
   */
  FaultIntervals(
      FaultSource source,
      RunFaults runFaults,
      Problems problems,
      Consumer<String> progress,
      CountDownLatch ending) {
    this.source = source;
    this.runFaults = runFaults;
    this.problems = problems;
    this.progress = progress;
    this.ending = ending;
  }

  void run(FaultInterval interval) throws InterruptedException {
    long start = System.nanoTime();
    List<Future<?>> faults = new ArrayList<>();
    for (PlannedFault planned : interval.faults()) {
      faults.add(
          threads.submit(
              () -> {
                runFault(planned, start);
                return null;
              }));
    }
    for (Future<?> fault : faults) {
      try {
        fault.get();
      } catch (ExecutionException broken) {
        throw new IllegalStateException("a fault broke off", broken.getCause());
      }
    }
  }

  private void runFault(PlannedFault planned, long start) throws InterruptedException {
    if (isOverBefore(start, planned.fromMillis())) {
      return;
    }
    Fault fault = source.prepare(planned);
    RunFault runFault = runFaults.begin(fault);
    String failure = "";
    boolean injected = false;
    try {
      fault.inject();
      injected = true;
      progress.accept(fault.sentence());
      runFaults.struck(runFault);
      isOverBefore(start, planned.toMillis());
    } catch (IOException cannot) {
      failure = "not injected: " + cannot.getMessage();
      progress.accept(fault.sentence() + ": " + failure);
      if (runFaults.isLatestAlone()) {
        // Nothing else stood in its way: a node did not do what it must, or help what it can.
        problems.add("not-as-meant", fault.sentence() + ": " + cannot.getMessage());
      }
    } finally {
      runFaults.healing(runFault);
      runFaults.ended(runFault, injected, heal(fault, failure));
    }
  }

  private String heal(Fault fault, String failure) throws InterruptedException {
    try {
      fault.heal();
      return failure;
    } catch (IOException cannot) {
      String message = fault.sentence() + ": not healed: " + cannot.getMessage();
      problems.add("not-healed", message);
      progress.accept(message);
      return message;
    }
  }

  /** Waits for a moment of the interval; true if the run is to end before it. */
  private boolean isOverBefore(long start, long millis) throws InterruptedException {
    long wait = start + TimeUnit.MILLISECONDS.toNanos(millis) - System.nanoTime();
    return ending.await(wait, TimeUnit.NANOSECONDS);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
