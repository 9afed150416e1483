package io.rialto.chaos.bench;

import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.HealthPorts;
import io.rialto.admin.cluster.NodeRuntime;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.bench.outcome.LoadFigures;
import io.rialto.chaos.bench.plan.BenchPlan;
import io.rialto.chaos.cluster.Cleanup;
import io.rialto.chaos.terminal.ProgressScreen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * What every measurement begins and ends with: a cluster of its own, gone afterwards, unless a
 * failure names its logs.
 */
public final class BenchRun {

  /** What is measured on a filled cluster. */
  interface Measurement<T> {
    T measure(ProcessCluster cluster, LoadFigures loaded) throws IOException, InterruptedException;
  }

  /** What is measured on an empty cluster. */
  public interface EmptyMeasurement<T> {
    T measure(ProcessCluster cluster) throws IOException, InterruptedException;
  }

  private BenchRun() {}

  /**
   * Measures on a filled cluster.
   *
   * @param nodeOptions further ones of the nodes' program
   */
  static <T> T run(
      BenchPlan plan,
      List<String> nodeOptions,
      Programs programs,
      ProgressScreen screen,
      Measurement<T> measurement)
      throws IOException, InterruptedException {
    return onCluster(
        new Setting(BenchLimits.NODES, plan.heapMegabytes(), nodeOptions, false, plan.keep(), 0),
        programs,
        screen,
        cluster -> {
          LoadFigures loaded = AccountLoader.load(cluster.file().endpoints(), plan, screen);
          screen.event(
              loaded.accounts()
                  + " accounts at "
                  + loaded.commandsPerSecond()
                  + " commands a second");
          new MeasuredCluster(cluster).awaitIdle();
          return measurement.measure(cluster, loaded);
        });
  }

  /**
   * What is measured.
   *
   * @param nodes how many
   * @param heapMegabytes of each
   * @param nodeOptions further ones of the nodes' program
   * @param secure whether ports speak no plain text
   * @param keep whether the cluster's folder stays
   * @param delayScale multiplies the simulated quote server's delays
   */
  record Setting(
      int nodes,
      int heapMegabytes,
      List<String> nodeOptions,
      boolean secure,
      boolean keep,
      double delayScale) {

    static Setting of(LoadPlan plan, boolean secure) {
      return new Setting(
          plan.nodes(),
          plan.heapMegabytes(),
          List.of(),
          secure,
          plan.keep(),
          plan.extras().delayScale());
    }
  }

  /** Measures on an empty cluster. */
  static <T> T onCluster(
      Setting setting, Programs programs, ProgressScreen screen, EmptyMeasurement<T> measurement)
      throws IOException, InterruptedException {
    return onCluster(
        folder ->
            new ClusterPlan(
                    folder,
                    folder,
                    setting.nodes(),
                    setting.delayScale(),
                    BenchLimits.SEED,
                    true,
                    new NodeRuntime(setting.heapMegabytes(), false, setting.nodeOptions()))
                .withTls(setting.secure()),
        setting.keep(),
        programs,
        screen,
        measurement);
  }

  /**
   * Measures on an empty cluster.
   *
   * @param plan makes the cluster's plan, given its folder
   * @param keep whether that stays
   */
  public static <T> T onCluster(
      Function<Path, ClusterPlan> plan,
      boolean keep,
      Programs programs,
      ProgressScreen screen,
      EmptyMeasurement<T> measurement)
      throws IOException, InterruptedException {
    return startAndMeasure(plan, keep, false, programs, screen, measurement);
  }

  /** Measures on an empty cluster whose programs serve metrics. */
  public static <T> T withMetrics(
      Function<Path, ClusterPlan> plan,
      Programs programs,
      ProgressScreen screen,
      EmptyMeasurement<T> measurement)
      throws IOException, InterruptedException {
    return startAndMeasure(plan, false, true, programs, screen, measurement);
  }

  static <T> T startAndMeasure(
      Function<Path, ClusterPlan> plan,
      boolean keep,
      boolean hasMetrics,
      Programs programs,
      ProgressScreen screen,
      EmptyMeasurement<T> measurement)
      throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("rialto-bench-");
    ProcessCluster cluster = ProcessCluster.create(plan.apply(folder), programs, screen::event);
    try (Cleanup cleanup = Cleanup.of(cluster, folder, keep)) {
      if (hasMetrics) {
        new HealthPorts(folder).open();
      }

      T outcome;
      try {
        cluster.start();
        outcome = measurement.measure(cluster);
      } catch (IOException failure) {
        cleanup.keepFolderIfNamedBy(failure);
        throw failure;
      }
      screen.event(
          "stopping all processes"
              + (cleanup.keepsFolder()
                  ? "; their data is in " + folder
                  : " and deleting their data"));
      return outcome;
    }
  }

  /** Lets the load go on for a while. */
  static void letRun() throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(BenchLimits.LOAD_RUN.toNanos());
  }
}
