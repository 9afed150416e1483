package io.rialto.chaos.bench.cli;

import io.rialto.admin.cluster.NodeRuntime;
import io.rialto.chaos.bench.LoadPlan;
import io.rialto.chaos.bench.RefusalsBench;
import io.rialto.chaos.bench.RefusalsOutcome;
import io.rialto.chaos.bench.plan.LoadExtras;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench refusals}. */
@Command(
    name = "refusals",
    description = {
      "Measures how refused calls affect a trader's latency. Uses a temporary cluster"
          + " with TLS and authentication, and compares the trader alone with the trader"
          + " while other clients send unauthorized calls in that trader's name.",
      "Stops all processes that it started before it exits."
    },
    exitCodeList = {
      "0:measured; no unauthorized call was served",
      "1:measured, but an unauthorized call was served, or no command was answered",
      "2:invalid options",
      "3:the run could not be completed; there are no results"
    })
final class BenchRefusalsVerb extends BenchSubcommand {
  private static final int NODES = 3;
  private static final int IN_FLIGHT = 4_096;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "200",
      description = "The trader's commands per second (default: ${DEFAULT-VALUE}).")
  private int rate;

  @Option(
      names = "--refused",
      paramLabel = "N",
      defaultValue = "1000",
      description = "Refused calls per second (default: ${DEFAULT-VALUE}).")
  private int refused;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "4",
      description =
          "Number of pairs of measurement windows, one without and one with refused calls"
              + " (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "5",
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
        "bench refusals",
        "./rialto bench latency --rate 200 --compare secure, to see what logins cost",
        (programs, screen) -> {
          RefusalsOutcome outcome =
              new RefusalsBench(oneTrader(), refused, rounds).run(programs, screen);
          return new BenchConsole.Figures(outcome.json(), outcome.text(), outcome.holds());
        });
  }

  private LoadPlan oneTrader() {
    return new LoadPlan(
        NODES,
        NodeRuntime.HEAP_MEGABYTES,
        /* users= */ 1,
        /* symbols= */ 1,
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
