package io.rialto.chaos.bench.capacity;

import io.rialto.chaos.bench.LoadStep;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The cores that each role uses, by rate. Batching makes a command cheaper as the rate rises, so no
 * straight line fits; between two measured rates, this model is linear in the logarithm of the
 * rate. It does not extrapolate.
 */
final class CpuModel {
  private final NavigableMap<Double, LoadStep> byRate = new TreeMap<>();

  CpuModel(List<LoadStep> fitted) {
    fitted.stream()
        .filter(step -> step.servedPerSecond() > 0)
        .forEach(step -> byRate.put(step.servedPerSecond(), step));
  }

  Map<String, Double> cores(double rate) {
    double low = Objects.requireNonNullElse(byRate.floorKey(rate), byRate.firstKey());
    double high = Objects.requireNonNullElse(byRate.ceilingKey(rate), byRate.lastKey());
    double share = low < high ? Math.log(rate / low) / Math.log(high / low) : 0;
    Map<String, Double> cores = new TreeMap<>();
    byRate.get(low).cores().forEach((role, used) -> cores.put(role, (1 - share) * used));
    byRate.get(high).cores().forEach((role, used) -> cores.merge(role, share * used, Double::sum));
    return cores;
  }

  /** Over all roles. Errors in opposite directions add up, and do not cancel. */
  double errorPercent(LoadStep heldOut) {
    Map<String, Double> errors = cores(heldOut.servedPerSecond());
    heldOut.cores().forEach((role, used) -> errors.merge(role, -used, Double::sum));
    return 100
        * errors.values().stream().mapToDouble(Math::abs).sum()
        / heldOut.cores().values().stream().mapToDouble(Double::doubleValue).sum();
  }
}
