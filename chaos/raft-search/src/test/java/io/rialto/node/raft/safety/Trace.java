package io.rialto.node.raft.safety;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** What happened in one run, and the first rule that it broke. Thread-safe. */
final class Trace {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final long startNanos = System.nanoTime();
  private final List<String> lines = new ArrayList<>();
  private final Map<RareState, Integer> reached = new EnumMap<>(RareState.class);
  private String violation;

  synchronized void add(String event) {
    if (violation == null) {
      lines.add(elapsedMillis() + " ms  " + event);
    }
  }

  synchronized void reach(RareState state) {
    reached.merge(state, 1, Integer::sum);
  }

  synchronized Map<RareState, Integer> reached() {
    return new EnumMap<>(reached);
  }

  /** Nodes' threads call this, so it throws nothing; the test's thread does in {@link #check}. */
  synchronized void require(boolean holds, Supplier<String> otherwise) {
    if (!holds && violation == null) {
      add("VIOLATION: " + otherwise.get());
      violation = otherwise.get();
    }
  }

  synchronized void check() {
    if (violation != null) {
      throw new AssertionError(violation);
    }
  }

  synchronized boolean hasViolation() {
    return violation != null;
  }

  long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  synchronized List<String> lines() {
    return List.copyOf(lines);
  }

  void await(String what, BooleanSupplier condition) {
    require(awaitAtMost(PATIENCE, condition), () -> "timed out waiting until " + what);
    check();
  }

  /** For what a fault may prevent. Ends early with a violation. */
  boolean awaitAtMost(Duration limit, BooleanSupplier condition) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      check();
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
    }
    return true;
  }
}
