package io.rialto.chaos.bench.cli;

import io.rialto.chaos.bench.TransfersBench;
import io.rialto.chaos.bench.TransfersOutcome;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench transfers}. */
@Command(
    name = "transfers",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures the rate and the disk use of transfers with distinct client ids. Uses a"
          + " temporary cluster with the default heap, and repeats the first transfer"
          + " at the end.",
      "Stops all processes that it started before it exits."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:measured; each transfer was applied once, and the replicas are identical",
      "1:measured, but one of these checks failed",
      "2:invalid options",
      "3:the run could not be completed; there are no results"
    })
final class BenchTransfersVerb implements Callable<Integer> {

  @Option(
      names = "--transfers",
      paramLabel = "N",
      defaultValue = "100000",
      description = "Number of transfers (default: ${DEFAULT-VALUE}).")
  private int transfers;

  @Option(
      names = "--accounts",
      paramLabel = "N",
      defaultValue = "1000",
      description = "Number of accounts that receive them (default: ${DEFAULT-VALUE}).")
  private int accounts;

  @Option(names = "--keep", description = "Keep the cluster directory (data and logs).")
  private boolean keep;

  @Mixin private BenchConsole console;

  @Override
  public Integer call() throws InterruptedException {
    return console.carryThrough(
        "bench transfers",
        "./rialto bench throughput, to compare with commands in sessions",
        (programs, screen) -> {
          TransfersOutcome outcome =
              new TransfersBench(transfers, accounts, keep).run(programs, screen);
          return new BenchConsole.Figures(outcome.json(), outcome.text(), outcome.holds());
        });
  }
}
