package io.rialto.chaos.bench.cli;

import io.rialto.chaos.bench.FailoverBench;
import io.rialto.chaos.bench.FailoverOutcome;
import io.rialto.chaos.bench.FailoverPlan;
import io.rialto.chaos.bench.FailoverText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench failover}. */
@Command(
    name = "failover",
    description = {
      "Measures failover time on a temporary cluster. Kills the leader repeatedly with"
          + " SIGKILL under sustained load, and measures the time until a command sent after"
          + " the kill is acknowledged. Also counts elections that no kill caused.",
      "Stops all processes that it started before it exits."
    })
final class BenchFailoverVerb extends BenchSubcommand {

  /** A restarted node has to keep up while its code is still cold. */
  private static final int COMMANDS_PER_SECOND = 200;

  @Mixin private BenchOptions options;

  @Option(
      names = "--kills",
      paramLabel = "N",
      defaultValue = "20",
      description = "Number of times to kill the leader (default: ${DEFAULT-VALUE}).")
  private int kills;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Minimum duration of the load. Use with --kills 0 to look for spurious elections"
              + " (default: ${DEFAULT-VALUE}).")
  private int minutes;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Random seed for the timing of the kills (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--election-timeout-min",
      paramLabel = "MILLIS",
      defaultValue = "0",
      description =
          "Minimum election timeout of the nodes; the maximum is twice this value. 0 uses"
              + " the nodes' default (default: ${DEFAULT-VALUE}).")
  private int electionTimeoutMillisMin;

  @Override
  public Integer call() throws InterruptedException {
    return options.carryThrough(
        "failover",
        (programs, screen) -> {
          FailoverPlan plan =
              new FailoverPlan(
                  options.plan(COMMANDS_PER_SECOND),
                  kills,
                  minutes,
                  seed,
                  electionTimeoutMillisMin);
          FailoverOutcome outcome = new FailoverBench(plan, programs, screen).run();
          return new BenchConsole.Figures(
              FailoverText.json(outcome), FailoverText.text(outcome), outcome.holds());
        });
  }
}
