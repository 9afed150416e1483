package io.rialto.chaos.experiments;

import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.bench.BenchRun;
import io.rialto.chaos.bench.LoadSteps;
import io.rialto.chaos.terminal.ProgressScreen;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Gives each experiment a cluster of its own, which is gone afterwards, however it ends. */
final class ExperimentClusters {

  private final ExperimentsPlan plan;
  private final Programs programs;
  private final ProgressScreen screen;

  ExperimentClusters(ExperimentsPlan plan, Programs programs, ProgressScreen screen) {
    this.plan = plan;
    this.programs = programs;
    this.screen = screen;
  }

  ExperimentsPlan plan() {
    return plan;
  }

  Programs programs() {
    return programs;
  }

  ProgressScreen screen() {
    return screen;
  }

  /** With the plan's delays of the simulated source. */
  <T> T measure(BenchRun.EmptyMeasurement<T> measurement) throws IOException, InterruptedException {
    return measure(plan.delayScale(), measurement);
  }

  <T> T measure(double delayScale, BenchRun.EmptyMeasurement<T> measurement)
      throws IOException, InterruptedException {
    return measure(delayScale, Optional.empty(), measurement);
  }

  /** Without quote delays, on programs that serve metrics. */
  <T> T measureWithMetrics(BenchRun.EmptyMeasurement<T> measurement)
      throws IOException, InterruptedException {
    return BenchRun.withMetrics(
        folder -> new ClusterPlan(folder, folder, ExperimentLimits.NODES, 0, plan.seed(), true),
        programs,
        screen,
        measurement);
  }

  /** The default load of {@code bench throughput}. */
  LoadSteps load(ProcessCluster cluster) {
    return new LoadSteps(cluster, 1_000, 100, screen);
  }

  /** On nodes with the machine of a jar, or with none on those that trade. */
  <T> T measure(double delayScale, Optional<Path> machine, BenchRun.EmptyMeasurement<T> measurement)
      throws IOException, InterruptedException {
    return BenchRun.onCluster(
        folder ->
            new ClusterPlan(folder, folder, ExperimentLimits.NODES, delayScale, plan.seed(), true)
                .withMachine(machine),
        false,
        programs,
        screen,
        measurement);
  }
}
