package io.rialto.chaos.bench.cli;

import io.rialto.admin.cluster.NodeRuntime;
import io.rialto.chaos.bench.LoadPlan;
import io.rialto.chaos.bench.RankingBench;
import io.rialto.chaos.bench.RankingOutcome;
import io.rialto.chaos.bench.plan.LoadExtras;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench ranking}. */
@Command(
    name = "ranking",
    description = {
      "Measures how rankings affect the latency of commands. Uses a temporary cluster, and"
          + " alternates windows of deposits alone with windows in which a client also reads"
          + " whole rankings from the leader without a pause.",
      "Stops all processes that it started before it exits."
    },
    exitCodeList = {
      "0:measured; every command was done, and every ranking was complete",
      "1:measured, but one of these checks failed",
      "2:invalid options",
      "3:the run could not be completed; there are no results"
    })
final class BenchRankingVerb extends BenchSubcommand {
  private static final int IN_FLIGHT = 40_000;

  @Option(
      names = "--accounts",
      paramLabel = "N",
      defaultValue = "100000",
      description = "Number of accounts (default: ${DEFAULT-VALUE}).")
  private int accounts;

  @Option(
      names = "--holdings",
      paramLabel = "N",
      defaultValue = "3",
      description = "Holdings of each account (default: ${DEFAULT-VALUE}).")
  private int holdings;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "200",
      description = "Commands per second (default: ${DEFAULT-VALUE}).")
  private int rate;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "4",
      description = "Number of pairs of windows (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "10",
      description = "Length of each window in seconds (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--warmup",
      paramLabel = "N",
      defaultValue = "60",
      description = "Seconds to run both loads before measuring (default: ${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Mixin private BenchConsole console;

  @Override
  public Integer call() throws InterruptedException {
    return console.carryThrough(
        "bench ranking",
        "./rialto bench latency --rate 200, to compare with the full mix of commands",
        (programs, screen) -> {
          RankingOutcome outcome = new RankingBench(plan(), rounds).run(programs, screen);
          return new BenchConsole.Figures(outcome.json(), outcome.text(), outcome.holds());
        });
  }

  private LoadPlan plan() {
    RankingBench.requireSize(accounts, holdings);
    return new LoadPlan(
        nodes,
        NodeRuntime.HEAP_MEGABYTES,
        accounts,
        holdings,
        /* clients= */ 1,
        IN_FLIGHT,
        rate,
        Duration.ofSeconds(warmUpSeconds),
        Duration.ofSeconds(seconds),
        Optional.empty(),
        /* seed= */ 1,
        /* keep= */ false,
        LoadExtras.NONE);
  }
}
