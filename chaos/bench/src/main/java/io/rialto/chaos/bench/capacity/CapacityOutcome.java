package io.rialto.chaos.bench.capacity;

import io.rialto.chaos.bench.LoadStep;
import io.rialto.chaos.experiments.figures.Provenance;
import java.util.List;
import java.util.stream.Stream;

/**
 * What was measured.
 *
 * @param steps by rate, below full load
 * @param check at the planned rate if this host can serve it; the model is fitted without it
 * @param centsPerQuote the legacy server's price
 * @param holds whether every command was answered and the replicas agree
 */
public record CapacityOutcome(
    CapacityPlan plan,
    Provenance host,
    List<LoadStep> steps,
    LoadStep fullLoad,
    LoadStep check,
    Sizes sizes,
    double centsPerQuote,
    boolean holds) {

  /**
   * Of one node. The heap's figures are NaN if they could not be measured.
   *
   * @param diskBytesPerCommand audit rows during the check, before compression
   * @param directoryBytes at the end
   * @param diskBytes what the node may fill
   */
  public record Sizes(
      double heapBytesPerAccount,
      double diskBytesPerAccount,
      double heapBytesPerCommand,
      double diskBytesPerCommand,
      long residentBytes,
      long directoryBytes,
      long diskBytes) {}

  List<LoadStep> fitted() {
    return Stream.concat(steps.stream(), Stream.of(fullLoad)).toList();
  }

  CpuModel model() {
    return new CpuModel(fitted());
  }

  /** 0 if no rate met the p99. A miss in the long check outweighs short windows above it. */
  int highestRate() {
    int limit = check.meets(plan.p99Millis()) ? Integer.MAX_VALUE : check.offeredPerSecond();
    return Stream.concat(steps.stream(), Stream.of(check))
        .filter(step -> step.meets(plan.p99Millis()))
        .mapToInt(LoadStep::offeredPerSecond)
        .filter(rate -> rate < limit)
        .max()
        .orElse(0);
  }
}
