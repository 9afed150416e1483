package io.rialto.chaos.bench.cli;

import io.rialto.chaos.bench.BenchText;
import io.rialto.chaos.bench.RestartBench;
import io.rialto.chaos.bench.outcome.RestartOutcome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code bench restart}. */
@Command(
    name = "restart",
    description = {
      "Measures restart time on a temporary cluster. Kills one node and then all nodes"
          + " with SIGKILL under sustained load, and measures the time until they serve"
          + " requests again.",
      "Stops all processes that it started before it exits."
    })
final class BenchRestartVerb extends BenchSubcommand {

  /** Leaves the processors room: else the figure tells who gets them. */
  private static final int COMMANDS_PER_SECOND = 250;

  @Mixin private BenchOptions options;

  @Override
  public Integer call() throws InterruptedException {
    return options.carryThrough(
        "restart",
        (programs, screen) -> {
          RestartOutcome outcome =
              new RestartBench(options.plan(COMMANDS_PER_SECOND), programs, screen).run();
          return new BenchConsole.Figures(
              BenchText.json(outcome), BenchText.text(outcome), outcome.holds());
        });
  }
}
