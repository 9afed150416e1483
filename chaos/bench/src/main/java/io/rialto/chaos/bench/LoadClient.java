package io.rialto.chaos.bench;

import io.rialto.client.sdk.CommandResult;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * One client of a load. An open loop measures each command from its scheduled time, so a cluster
 * that blocks the sender cannot hide that (coordinated omission). A closed loop sends the next
 * request when a reply frees a slot, and measures from then.
 */
final class LoadClient implements AutoCloseable {

  private final LoadTarget target;
  private final LongSupplier clockNanos;
  private final AtomicLong submitted = new AtomicLong();
  private final AtomicLong done = new AtomicLong();
  private final AtomicLong rejected = new AtomicLong();
  private final AtomicLong retry = new AtomicLong();
  private final AtomicLong unknown = new AtomicLong();
  private final List<WindowLatencies> latencies = new CopyOnWriteArrayList<>();

  /** Of a closed loop. The thread that raises it from 0 sends until it is 0 again. */
  private final AtomicInteger freeSlots = new AtomicInteger();

  private volatile boolean stopping;

  LoadClient(LoadTarget target, LongSupplier clockNanos) {
    this.target = target;
    this.clockNanos = clockNanos;
  }

  /** Fills all slots and returns; replies keep the loop going. */
  void startClosedLoop() {
    refill(target.requestsInFlightMax());
  }

  private void refill(int slots) {
    if (freeSlots.getAndAdd(slots) > 0) {
      return;
    }
    int count = target.commandsPerRequestMax();
    while (!stopping) {
      long sentNanos = clockNanos.getAsLong();
      target.send(
          submitted.getAndAdd(count),
          count,
          kind -> {
            recordLatency(sentNanos, clockNanos.getAsLong(), count);
            counter(kind).addAndGet(count);
            refill(1);
          });
      if (freeSlots.decrementAndGet() == 0) {
        return;
      }
    }
  }

  /** Sends on schedule until it is stopped; blocks. */
  void runOpenLoop(Arrivals arrivals) {
    Semaphore slots = new Semaphore(target.requestsInFlightMax());
    while (awaitDue(arrivals, submitted.get())) {
      slots.acquireUninterruptibly();
      int count =
          arrivals.countDue(
              submitted.get(), clockNanos.getAsLong(), target.commandsPerRequestMax());
      long first = submitted.getAndAdd(count);
      target.send(
          first,
          count,
          kind -> {
            long nowNanos = clockNanos.getAsLong();
            for (long number = first; number < first + count; number++) {
              recordLatency(arrivals.dueNanos(number), nowNanos, 1);
            }
            counter(kind).addAndGet(count);
            slots.release();
          });
    }
    long nowNanos = clockNanos.getAsLong();
    for (long number = submitted.get(); arrivals.dueNanos(number) - nowNanos <= 0; number++) {
      for (WindowLatencies each : latencies) {
        each.neverSent(arrivals.dueNanos(number), nowNanos);
      }
    }
  }

  /** Returns false if the client was stopped first. */
  private boolean awaitDue(Arrivals arrivals, long number) {
    while (!stopping) {
      long earlyNanos = arrivals.dueNanos(number) - clockNanos.getAsLong();
      if (earlyNanos <= 0) {
        return true;
      }
      LockSupport.parkNanos(arrivals.parkNanos(earlyNanos));
    }
    return false;
  }

  private void recordLatency(long fromNanos, long nowNanos, int count) {
    for (WindowLatencies each : latencies) {
      each.answered(fromNanos, nowNanos, count);
    }
  }

  private AtomicLong counter(CommandResult.Kind kind) {
    return switch (kind) {
      case DONE -> done;
      case REJECTED -> rejected;
      case RETRY -> retry;
      case UNKNOWN -> unknown;
    };
  }

  /** Records the latencies of the commands that are due from now on. */
  WindowLatencies beginWindow() {
    WindowLatencies begun = new WindowLatencies(clockNanos.getAsLong());
    latencies.add(begun);
    return begun;
  }

  LoadCounts counts() {
    return new LoadCounts(done.get(), rejected.get(), retry.get(), unknown.get());
  }

  void stopSending() {
    stopping = true;
  }

  /** Waits for the last reply. */
  void awaitAll() throws InterruptedException {
    while (counts().ended() < submitted.get()) {
      TimeUnit.NANOSECONDS.sleep(BenchLimits.LOOK_EVERY.toNanos());
    }
  }

  @Override
  public void close() {
    stopSending();
    target.close();
  }
}
