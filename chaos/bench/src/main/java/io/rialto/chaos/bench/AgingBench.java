package io.rialto.chaos.bench;

import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.NodeRuntime;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.terminal.ProgressScreen;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Compares two clusters, of which one has ten times the history. In both, all that can expire has
 * expired, so the live data is the same, and whatever has grown is a cost of age.
 *
 * @param cycles of {@link AgingLoad}, in the shorter history
 * @param expiry the wait after the histories
 * @param keep whether the cluster's folder stays
 */
public record AgingBench(int cycles, int accounts, Duration expiry, boolean keep) {
  private static final int CYCLES_MIN = 10;
  private static final int CYCLES_MAX = 1_000_000;
  private static final int ACCOUNTS_MAX = 10_000;
  private static final int AGE_FACTOR = 10;
  private static final int READS_MAX = 200;
  private static final int LOADS = 5;

  public AgingBench {
    if (cycles < CYCLES_MIN || cycles > CYCLES_MAX || accounts < 1 || accounts > ACCOUNTS_MAX) {
      throw new IllegalArgumentException(
          "with --aged, --transfers must be "
              + CYCLES_MIN
              + " to "
              + CYCLES_MAX
              + ", and --accounts 1 to "
              + ACCOUNTS_MAX);
    }
  }

  /** Waits out the retention, and the last orders before it. */
  public AgingBench(int cycles, int accounts, boolean keep) {
    this(cycles, accounts, AgingLoad.RETENTION.plusSeconds(15), keep);
  }

  /** Blocks until all is done. The exception says why there are no figures. */
  public AgingOutcome run(Programs programs, ProgressScreen screen)
      throws IOException, InterruptedException {
    return onCluster(
        programs,
        screen,
        first ->
            onCluster(
                programs,
                screen,
                second -> {
                  try (AgedCluster young = new AgedCluster(first, accounts);
                      AgedCluster old = new AgedCluster(second, accounts)) {
                    return compare(young, old, screen);
                  }
                }));
  }

  private AgingOutcome onCluster(
      Programs programs, ProgressScreen screen, BenchRun.EmptyMeasurement<AgingOutcome> measurement)
      throws IOException, InterruptedException {
    NodeRuntime runtime = new NodeRuntime(NodeRuntime.HEAP_MEGABYTES, false, List.of());
    return BenchRun.startAndMeasure(
        folder ->
            new ClusterPlan(folder, folder, BenchLimits.NODES, 0, BenchLimits.SEED, true, runtime),
        keep,
        true,
        programs,
        screen,
        measurement);
  }

  private AgingOutcome compare(AgedCluster young, AgedCluster old, ProgressScreen screen)
      throws IOException, InterruptedException {
    screen.event("making histories of " + cycles + " and " + AGE_FACTOR * cycles + " cycles");
    young.age(cycles);
    old.age(AGE_FACTOR * cycles);
    screen.event("waiting " + expiry.toSeconds() + " s for them to expire");
    TimeUnit.MILLISECONDS.sleep(expiry.toMillis());
    screen.event("measuring");
    List<AgedCluster> both = List.of(young, old);
    alternate(both, Math.min(READS_MAX, cycles), AgedCluster::measureReads);
    alternate(both, 1, AgedCluster::measureFootprint);
    alternate(both, LOADS, cluster -> cluster.measureLoad(cycles / CYCLES_MIN));
    alternate(both, BenchLimits.RESTARTS, AgedCluster::measureRestart);
    return new AgingOutcome(
        cycles,
        AGE_FACTOR * cycles,
        young.medians(),
        old.medians(),
        young.replicasAgree() && old.replicasAgree());
  }

  private interface Probe {
    void measure(AgedCluster cluster) throws IOException, InterruptedException;
  }

  /** In turns, because a host's speed drifts by more than age should cost. */
  private static void alternate(List<AgedCluster> clusters, int rounds, Probe probe)
      throws IOException, InterruptedException {
    for (int round = 0; round < rounds; round++) {
      for (AgedCluster cluster : clusters) {
        probe.measure(cluster);
      }
    }
  }
}
