package io.rialto.chaos.bench.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bench}: the parent of the measurements. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = "Runs a benchmark on a temporary cluster.",
    subcommands = {
      BenchThroughputVerb.class,
      BenchLatencyVerb.class,
      BenchFailoverVerb.class,
      BenchRestartVerb.class,
      BenchSnapshotVerb.class,
      BenchQuotesVerb.class,
      BenchRefusalsVerb.class,
      BenchTransfersVerb.class,
      BenchRankingVerb.class,
      BenchLocksVerb.class,
      BenchScaleVerb.class,
      BenchFiguresVerb.class
    })
public final class BenchVerb implements Runnable {

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "missing subcommand: throughput, latency, failover, restart, snapshot, quotes,"
            + " refusals, transfers, ranking, locks, scale or figures");
  }
}
