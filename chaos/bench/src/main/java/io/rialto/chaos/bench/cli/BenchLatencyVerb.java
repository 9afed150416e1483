package io.rialto.chaos.bench.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bench latency}. */
@Command(
    name = "latency",
    description = {
      "Measures latency at a fixed request rate on a temporary cluster. Sends the"
          + " command mix of the real workloads, orders or transfers in an open loop and,"
          + " after a warm-up, measures each command from its scheduled send time.",
      "Stops all processes that it started before it exits."
    })
final class BenchLatencyVerb extends BenchSubcommand {

  @Spec private CommandSpec spec;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "10000",
      description = "Commands per second (default: ${DEFAULT-VALUE}).")
  private int commandsPerSecond;

  @Mixin private LoadOptions options;

  @Override
  public Integer call() throws InterruptedException {
    if (commandsPerSecond < 1) {
      throw new ParameterException(
          spec.commandLine(), "--rate must be 1 or more, not " + commandsPerSecond);
    }
    return options.carryThrough(
        "latency", commandsPerSecond, "./rialto bench throughput, to see how many it can take");
  }
}
