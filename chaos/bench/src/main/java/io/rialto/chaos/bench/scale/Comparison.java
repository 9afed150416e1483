package io.rialto.chaos.bench.scale;

import io.rialto.chaos.bench.scale.ScaleOutcome.Window;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The fewest gateways against the most, in alternating windows. A shared host's speed drifts by
 * tens of percent within a minute, and a young JVM is slower than an old one, so both sides get the
 * same minutes and the same processes.
 *
 * @param baseline each round's window with the fewest gateways
 * @param scaled each round's window with all
 */
record Comparison(List<Window> baseline, List<Window> scaled) {
  private static final int ROUNDS = 8;

  /** Measures one window in which only the chosen slots get requests. */
  interface Meter {
    Window measure(IntPredicate slots) throws IOException, InterruptedException;
  }

  /** The order is ABBA, which cancels a steady drift. */
  static Comparison measure(int gateways, Meter meter) throws IOException, InterruptedException {
    List<Window> baseline = new ArrayList<>();
    List<Window> scaled = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      int first = round * gateways / ROUNDS;
      IntPredicate fewest = slot -> Math.floorMod(slot - first, gateways) < ScalePlan.GATEWAYS_MIN;
      if (round % 2 == 0) {
        scaled.add(meter.measure(slot -> true));
        baseline.add(meter.measure(fewest));
      } else {
        baseline.add(meter.measure(fewest));
        scaled.add(meter.measure(slot -> true));
      }
    }
    return new Comparison(baseline, scaled);
  }

  /** Of all rounds together, to two decimals. */
  double speedup() {
    return ratio(Window.pooled(scaled), Window.pooled(baseline));
  }

  List<Double> roundSpeedups() {
    return IntStream.range(0, scaled.size())
        .mapToObj(round -> ratio(scaled.get(round), baseline.get(round)))
        .toList();
  }

  /** 0 if the fewest served nothing. */
  private static double ratio(Window most, Window fewest) {
    return fewest.served() > 0 ? Math.round(100 * most.served() / fewest.served()) / 100.0 : 0;
  }
}
