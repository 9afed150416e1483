package io.rialto.chaos.bench.cli;

import io.rialto.chaos.bench.BenchText;
import io.rialto.chaos.bench.SnapshotBench;
import io.rialto.chaos.bench.outcome.SnapshotOutcome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code bench snapshot}. */
@Command(
    name = "snapshot",
    description = {
      "Measures the cost of snapshots on a temporary cluster. Under sustained load,"
          + " measures how long a snapshot pauses the state machine, and how long a node with"
          + " an empty disk takes to catch up.",
      "Stops all processes that it started before it exits."
    })
final class BenchSnapshotVerb extends BenchSubcommand {

  private static final int COMMANDS_PER_SECOND = 1_000;

  @Mixin private BenchOptions options;

  @Override
  public Integer call() throws InterruptedException {
    return options.carryThrough(
        "snapshot",
        (programs, screen) -> {
          SnapshotOutcome outcome =
              new SnapshotBench(options.plan(COMMANDS_PER_SECOND), programs, screen).run();
          return new BenchConsole.Figures(
              BenchText.json(outcome), BenchText.text(outcome), outcome.holds());
        });
  }
}
