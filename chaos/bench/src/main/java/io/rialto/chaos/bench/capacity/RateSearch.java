package io.rialto.chaos.bench.capacity;

import io.rialto.chaos.bench.LoadStep;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Chooses the rates to measure: down from full load, then closer to where the p99 is missed. */
final class RateSearch {
  private static final int DIVISOR = 4;
  private static final int BISECTIONS = 2;
  private static final int STEPS_MIN = 3;

  /** A p99 that is missed at this rate is not looked for below it. */
  private static final int RATE_MIN = 100;

  /** Measures one rate. */
  interface Meter {
    LoadStep at(int rate) throws IOException, InterruptedException;
  }

  private RateSearch() {}

  /**
   * Returns the steps by rate.
   *
   * @param heldOut the rate that checks the model: steps lie on both sides of it, and none at it
   */
  static List<LoadStep> run(int fullRate, int heldOut, int p99Millis, Meter meter)
      throws IOException, InterruptedException {
    NavigableMap<Integer, LoadStep> steps = new TreeMap<>();
    for (int rate = fullRate / 2; rate > 0; rate /= DIVISOR) {
      measure(rate, heldOut, steps, meter);
      if (rate < heldOut
          && steps.size() >= STEPS_MIN
          && (rate < RATE_MIN || best(steps, p99Millis) > 0)) {
        break;
      }
    }
    for (int i = 0; i < BISECTIONS; i++) {
      int low = best(steps, p99Millis);
      int rate =
          (int)
              Math.sqrt((double) low * Objects.requireNonNullElse(steps.higherKey(low), fullRate));
      if (rate > low) {
        measure(rate, heldOut, steps, meter);
      }
    }
    return List.copyOf(steps.values());
  }

  /** A rate close to the held-out one is moved away, or the check would prove little. */
  private static void measure(
      int wanted, int heldOut, NavigableMap<Integer, LoadStep> steps, Meter meter)
      throws IOException, InterruptedException {
    int rate = Math.abs(wanted - heldOut) <= heldOut / 5 ? heldOut * 3 / 4 : wanted;
    if (rate > 0 && !steps.containsKey(rate)) {
      steps.put(rate, meter.at(rate));
    }
  }

  private static int best(NavigableMap<Integer, LoadStep> steps, int p99Millis) {
    return steps.values().stream()
        .filter(step -> step.meets(p99Millis))
        .mapToInt(LoadStep::offeredPerSecond)
        .max()
        .orElse(0);
  }
}
