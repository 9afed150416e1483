package io.rialto.chaos.bench.capacity;

import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.NodeRuntime;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.QuoteProxies;
import io.rialto.chaos.bench.BenchException;
import io.rialto.chaos.bench.BenchRun;
import io.rialto.chaos.bench.Footprint;
import io.rialto.chaos.bench.LoadStep;
import io.rialto.chaos.bench.LoadSteps;
import io.rialto.chaos.experiments.ProcessUse;
import io.rialto.chaos.experiments.figures.Provenance;
import io.rialto.chaos.terminal.ProgressScreen;
import io.rialto.proto.quotes.QuoteProxyStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Measures this host with a temporary cluster of three nodes. */
public record CapacityBench(
    CapacityPlan plan, Provenance host, Programs programs, ProgressScreen screen) {
  /** Enough for the size of an account to stand out from the node's other memory. */
  private static final int PROBE_ACCOUNTS = 50_000;

  /** The check lasts whole multiples of a quote's validity, so that each expires equally often. */
  private static final int QUOTE_SECONDS = 60;

  /** Small entries run other code than full ones, which must be compiled too. */
  private static final int WARM_UP_RATE = 1_000;

  /** Blocks until all is done. The exception says why there are no figures. */
  public CapacityOutcome run() throws IOException, InterruptedException {
    NodeRuntime runtime = new NodeRuntime(plan.heapMegabytes(), false, List.of());
    if (ProcessUse.of(ProcessHandle.current().pid()).isEmpty()) {
      throw new BenchException("CPU time and memory are read from /proc, so this needs Linux");
    }
    return BenchRun.withMetrics(
        folder -> new ClusterPlan(folder, folder, 3, 0, 1, true, runtime),
        programs,
        screen,
        cluster -> {
          try (LoadSteps load = new LoadSteps(cluster, plan.users(), plan.symbols(), screen)) {
            return measure(cluster, load);
          }
        });
  }

  private CapacityOutcome measure(ProcessCluster cluster, LoadSteps load)
      throws IOException, InterruptedException {
    long diskBytes =
        plan.diskGigabytes()
            .map(gigabytes -> gigabytes * 1_000_000_000L)
            .orElse(Files.getFileStore(cluster.directory()).getUsableSpace());
    String node = Footprint.follower(cluster);
    load.openAccounts(1);
    Footprint empty = Footprint.of(cluster, node);
    load.openAccounts(PROBE_ACCOUNTS);
    Footprint accounts = Footprint.of(cluster, node).since(empty);

    load.populate();
    screen.event("warming up");
    load.run(LoadSteps.FULL_LOAD, plan.warmUpSeconds() / 3 + 1);
    Footprint warm = Footprint.of(cluster, node);
    long warmCommands = load.answered();
    load.run(WARM_UP_RATE, plan.warmUpSeconds() * 2 / 3);

    LoadStep full = step(cluster, load, LoadSteps.FULL_LOAD, 2 * plan.stepSeconds());
    int fullRate = (int) full.servedPerSecond();
    int checkRate =
        plan.commandsPerSecond() < fullRate ? plan.commandsPerSecond() : fullRate / 4 + 1;
    List<LoadStep> steps =
        RateSearch.run(
            fullRate,
            checkRate,
            plan.p99Millis(),
            rate -> step(cluster, load, rate, plan.stepSeconds()));

    Footprint before = Footprint.of(cluster, node);
    long commandsBefore = load.answered();
    LoadStep check =
        step(cluster, load, checkRate, QUOTE_SECONDS * (1 + plan.stepSeconds() / QUOTE_SECONDS));
    QuoteProxyStatus proxy = QuoteProxies.status(cluster.file());
    Footprint end = Footprint.of(cluster, node);

    return new CapacityOutcome(
        plan,
        host,
        steps,
        full,
        check,
        new CapacityOutcome.Sizes(
            accounts.heapBytes() / PROBE_ACCOUNTS,
            (double) accounts.stateBytes() / PROBE_ACCOUNTS,
            Math.max(0, end.since(warm).heapBytes()) / (load.answered() - warmCommands),
            (double) end.since(before).auditBytes() / (load.answered() - commandsBefore),
            Math.max(before.residentBytes(), end.residentBytes()),
            end.directoryBytes(),
            diskBytes),
        (double) proxy.getCostCents() / Math.max(1, proxy.getHits()),
        load.holds());
  }

  private LoadStep step(ProcessCluster cluster, LoadSteps load, int rate, int seconds)
      throws IOException, InterruptedException {
    screen.event(rate == LoadSteps.FULL_LOAD ? "full load" : rate + " commands/s");
    LoadStep step = load.run(rate, seconds);
    for (String member : cluster.members()) {
      if (!cluster.isRunning(member)) {
        throw new BenchException(
            member + " exited under load; a node may need more --heap, or free disk space");
      }
    }
    if (rate == LoadSteps.FULL_LOAD && (step.servedPerSecond() == 0 || step.leaderCores() == 0)) {
      throw new BenchException(
          "the cluster did not serve at full load; try a longer --warmup and --seconds");
    }
    return step;
  }
}
