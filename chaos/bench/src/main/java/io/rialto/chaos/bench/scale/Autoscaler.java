package io.rialto.chaos.bench.scale;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The formula of Kubernetes' HorizontalPodAutoscaler: {@code ceil(current * utilization / target)},
 * with its tolerance and its stabilization window for scaling in. One thread.
 */
final class Autoscaler {
  /** The Helm chart's default. */
  static final double TARGET = 0.7;

  private static final double TOLERANCE = 0.1;

  private record Recommendation(long millis, int count) {}

  private final int countMax;
  private final long windowMillis;
  private final Deque<Recommendation> recent = new ArrayDeque<>();

  Autoscaler(int countMax, Duration window) {
    this.countMax = countMax;
    this.windowMillis = window.toMillis();
  }

  /**
   * How many instances there should be.
   *
   * @param utilization the mean share of their quota that they used
   */
  int desired(int current, double utilization, long nowMillis) {
    double ratio = utilization / TARGET;
    int wanted = Math.abs(ratio - 1) <= TOLERANCE ? current : (int) Math.ceil(current * ratio);
    int bounded = Math.max(ScalePlan.GATEWAYS_MIN, Math.min(countMax, wanted));
    recent.removeIf(earlier -> nowMillis - earlier.millis() > windowMillis);
    recent.add(new Recommendation(nowMillis, bounded));
    int highest = recent.stream().mapToInt(Recommendation::count).max().orElseThrow();
    return bounded >= current ? bounded : Math.min(current, highest);
  }
}
