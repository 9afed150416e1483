package io.rialto.chaos.bench.cli;

import static java.util.Objects.requireNonNullElse;

import io.rialto.chaos.bench.AgingBench;
import io.rialto.chaos.bench.AgingOutcome;
import io.rialto.chaos.bench.TransfersBench;
import io.rialto.chaos.bench.TransfersOutcome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench transfers}. */
@Command(
    name = "transfers",
    description = {
      "Measures the rate and the disk use of transfers with distinct client ids. Uses a"
          + " temporary cluster with the default heap, and repeats the first transfer"
          + " at the end.",
      "Stops all processes that it started before it exits."
    },
    exitCodeList = {
      "0:measured; each transfer was applied once, and the replicas are identical",
      "1:measured, but one of these checks failed",
      "2:invalid options",
      "3:the run could not be completed; there are no results"
    })
final class BenchTransfersVerb extends BenchSubcommand {

  @Option(
      names = "--transfers",
      paramLabel = "N",
      description = "Number of transfers (default: 100000, or 4000 with --aged).")
  private Integer transfers;

  @Option(
      names = "--accounts",
      paramLabel = "N",
      description = "Number of accounts that receive them (default: 1000, or 20 with --aged).")
  private Integer accounts;

  @Option(
      names = "--aged",
      description =
          "Compare a cluster after N transfers with one after ten times N, with orders, sessions,"
              + " logins and archiving between them. Takes about 20 minutes, half of them waiting"
              + " for rows to expire. N is 10 to 1,000,000, with up to 10,000 accounts.")
  private boolean aged;

  @Option(names = "--keep", description = "Keep the cluster directory (data and logs).")
  private boolean keep;

  @Mixin private BenchConsole console;

  @Override
  public Integer call() throws InterruptedException {
    return console.carryThrough(
        "bench transfers",
        "./rialto bench throughput, to compare with commands in sessions",
        (programs, screen) -> {
          if (aged) {
            AgingOutcome ages =
                new AgingBench(
                        requireNonNullElse(transfers, 4_000),
                        requireNonNullElse(accounts, 20),
                        keep)
                    .run(programs, screen);
            return new BenchConsole.Figures(ages.json(), ages.text(), ages.replicasAgree());
          }
          TransfersOutcome outcome =
              new TransfersBench(
                      requireNonNullElse(transfers, 100_000),
                      requireNonNullElse(accounts, 1_000),
                      keep)
                  .run(programs, screen);
          return new BenchConsole.Figures(outcome.json(), outcome.text(), outcome.holds());
        });
  }
}
