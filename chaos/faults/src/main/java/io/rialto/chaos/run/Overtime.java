package io.rialto.chaos.run;

import io.rialto.chaos.check.AllowedGaps;
import io.rialto.chaos.check.Coverage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps the load going after the last fault while the coverage has a gap. How much a run gets done
 * in its time depends on the host and on the faults, and its verdict should not.
 *
 * @param ending opens when the run is told to end
 */
record Overtime(AllowedGaps allowed, Duration limit, CountDownLatch ending, Consumer<String> say) {

  /** Counts what the load has done so far. */
  interface Count {
    Coverage now() throws IOException;
  }

  Overtime(ChaosPlan plan, CountDownLatch ending, Consumer<String> say) {
    this(
        plan.allowedGaps(),
        plan.machine().isEmpty() ? RunLimits.TRADING_OVERTIME_MAX : RunLimits.MODEL_OVERTIME_MAX,
        ending,
        say);
  }

  /** Blocks until no gap is open, the limit is reached, or the run is told to end. */
  void await(Count count) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    List<String> open = openGaps(count);
    if (!open.isEmpty()) {
      say.accept(
          "the load goes on for up to "
              + limit.toSeconds()
              + " s, to cover "
              + String.join(", ", open));
    }
    while (!open.isEmpty()
        && System.nanoTime() - deadline < 0
        && !ending.await(RunLimits.COUNT_EVERY.toMillis(), TimeUnit.MILLISECONDS)) {
      open = openGaps(count);
    }
  }

  private List<String> openGaps(Count count) throws IOException {
    return allowed.isAll() || ending.getCount() == 0
        ? List.of()
        : count.now().allowing(allowed).openGaps().stream().map(Coverage.Gap::name).toList();
  }
}
