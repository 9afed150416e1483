package io.rialto.chaos.bench;

import io.rialto.admin.cluster.NodeRuntime;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.chaos.bench.plan.BenchPlan;
import io.rialto.chaos.bench.plan.LoadExtras;
import io.rialto.chaos.cluster.QuoteSource;
import io.rialto.chaos.terminal.ProgressScreen;
import io.rialto.proto.trading.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The benchmarks' command mix on one cluster, at one rate after another. Used by one thread. */
public final class LoadSteps implements AutoCloseable {
  /** The rate that stands for a closed loop. */
  public static final int FULL_LOAD = 0;

  private static final int CLIENTS = 4;
  private static final int IN_FLIGHT = 16_384;

  private final ProcessCluster cluster;
  private final ProgressScreen screen;
  private final LoadPlan plan;
  private final CommandRounds rounds;
  private final RialtoSystem system;
  private LoadCounts total = LoadCounts.NONE;
  private boolean isPopulated;

  public LoadSteps(ProcessCluster cluster, int users, int symbols, ProgressScreen screen) {
    this.cluster = cluster;
    this.screen = screen;
    plan =
        new LoadPlan(
            BenchLimits.NODES,
            NodeRuntime.HEAP_MEGABYTES,
            users,
            symbols,
            Math.min(CLIENTS, users),
            IN_FLIGHT,
            FULL_LOAD,
            Duration.ZERO,
            Duration.ofSeconds(1),
            Optional.empty(),
            BenchLimits.SEED,
            false,
            LoadExtras.NONE);
    rounds = new CommandRounds(plan);
    system = new RialtoSystem(cluster);
  }

  /** Opens accounts that the mix does not use, each with one deposit. */
  public void openAccounts(int accounts) throws IOException, InterruptedException {
    AccountLoader.load(
        cluster.file().endpoints(),
        new BenchPlan(accounts, plan.heapMegabytes(), 0, 1, false),
        screen);
  }

  /** Sends the first half of the mix, with its opening deposits. Later steps start after it. */
  public void populate() throws InterruptedException {
    long half =
        IntStream.range(0, plan.clients()).mapToLong(client -> rounds.of(client).size()).sum() / 2;
    try (LoadClients clients = start(FULL_LOAD)) {
      screen.event("opening the accounts of " + plan.users() + " users");
      while (clients.counts().ended() < half && clients.counts().failed() == 0) {
        BenchRun.letRun();
      }
      finish(clients);
    }
    isPopulated = true;
  }

  /** Measures a window after a lead-in of a fifth of its length, and at most 5 s. */
  public LoadStep run(int rate, int seconds) throws IOException, InterruptedException {
    try (LoadClients clients = start(rate)) {
      clients.watch("settling", Math.min(BenchLimits.STRETCH_WARM_UP.toSeconds(), seconds / 5));
      long quotesBefore = QuoteSource.of(cluster.file()).hits();
      LoadClients.Window window = clients.measure(seconds, () -> Usage.of(system));
      long quotes = QuoteSource.of(cluster.file()).hits() - quotesBefore;
      finish(clients);
      return step(rate, window, quotes);
    }
  }

  private LoadClients start(int rate) {
    List<LoadTarget> targets = new ArrayList<>();
    for (int client = 0; client < plan.clients(); client++) {
      List<Command> commands = new ArrayList<>(rounds.of(client));
      Collections.rotate(commands, isPopulated ? commands.size() / 2 : 0);
      targets.add(new RialtoTarget(cluster.file().clientOptions(), plan, commands));
    }
    LoadClients clients = new LoadClients(targets, plan.atRate(rate), screen);
    clients.start();
    return clients;
  }

  private void finish(LoadClients clients) throws InterruptedException {
    clients.drain();
    total = total.plus(clients.counts());
  }

  private static LoadStep step(int rate, LoadClients.Window window, long quotes) {
    Usage usage = window.usage();
    Map<String, Double> cores = new TreeMap<>();
    usage
        .byPart(ProcessorTimes.Stat::micros)
        .forEach((role, micros) -> cores.put(role, window.rateOf(micros) / 1e6));
    long busiestMicros =
        usage.nodes().stream()
            .flatMap(node -> usage.times().get(node).threads().values().stream())
            .filter(thread -> !thread.name().contains("Compiler"))
            .mapToLong(ProcessorTimes.Stat::micros)
            .max()
            .orElse(0);
    return new LoadStep(
        rate,
        window.answeredPerSecond(),
        window.rateOf(quotes),
        window.micros().getValueAtPercentile(50) / 1e3,
        window.micros().getValueAtPercentile(99) / 1e3,
        cores,
        window.rateOf(busiestMicros) / 1e6);
  }

  /** Commands of the mix that were done or rejected so far, lead-ins included. */
  public long answered() {
    return total.answered();
  }

  /** Whether every command so far was answered, and the replicas hold the same state. */
  public boolean holds() throws IOException, InterruptedException {
    return total.failed() == 0 && new MeasuredCluster(cluster).compareReplicas().agrees();
  }

  @Override
  public void close() {
    system.close();
  }
}
