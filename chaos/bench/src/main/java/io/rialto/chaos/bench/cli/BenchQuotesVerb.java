package io.rialto.chaos.bench.cli;

import io.rialto.admin.cluster.cli.QuotePolicy;
import io.rialto.admin.cluster.cli.SimulatorOptions;
import io.rialto.chaos.bench.QuotesBench;
import io.rialto.chaos.bench.QuotesText;
import io.rialto.chaos.bench.outcome.QuotesOutcome;
import io.rialto.chaos.bench.plan.QuotesPlan;
import io.rialto.proto.quotes.SpeedPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bench quotes}. */
@Command(
    name = "quotes",
    description = {
      "Measures the cost of quotes on a temporary cluster. Replays a workload, compares"
          + " the number of upstream quote requests with the number that the audit log shows"
          + " were needed, and reports the latency of commands that need a price.",
      "Stops all processes that it started before it exits."
    },
    exitCodeList = {
      "0:measured; every command was answered correctly and exactly once, and the"
          + " replicas are identical",
      "1:measured, but one of these checks failed",
      "2:invalid options",
      "3:the run could not be completed; there are no results"
    })
final class BenchQuotesVerb extends BenchSubcommand {

  @Spec private CommandSpec spec;

  @Option(
      names = "--policy",
      paramLabel = "POLICY",
      defaultValue = "thrifty",
      converter = QuotePolicy.class,
      description =
          "Quote proxy policy, which trades upstream requests for latency: thrifty, hedged"
              + " or eager (default: ${DEFAULT-VALUE}).")
  private SpeedPolicy policy;

  @Option(
      names = "--workload",
      paramLabel = "FILE",
      description = "The workload to replay (default: 100,000 generated commands of 100 users).")
  private Path workload;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Commands per second, sent on a fixed schedule; 0 sends as fast as replies arrive"
              + " (default: ${DEFAULT-VALUE}).")
  private double rate;

  @Option(
      names = "--warmup",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Seconds before latency measurement starts. Upstream requests are counted from"
              + " the beginning (default: ${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Option(
      names = "--kill",
      paramLabel = "WHO",
      split = ",",
      description =
          "Processes to kill once with SIGKILL, separated by commas: proxy (after a third"
              + " of the commands), leader (after two thirds).")
  private Set<QuotesPlan.Victim> victims = Set.of();

  @Mixin private SimulatorOptions simulator;

  @Option(names = "--keep", description = "Keep the cluster directory (data, logs and audit log).")
  private boolean keep;

  @Mixin private BenchConsole console;

  @Override
  public Integer call() throws InterruptedException {
    if (workload != null && !Files.isReadable(workload)) {
      throw new ParameterException(spec.commandLine(), "cannot read " + workload);
    }
    return console.carryThrough(
        "bench quotes",
        "./rialto bench quotes --policy hedged --rate 500, to see what speed costs",
        (programs, screen) -> {
          QuotesPlan plan =
              new QuotesPlan(
                  policy,
                  Optional.ofNullable(workload),
                  rate,
                  warmUpSeconds,
                  simulator.delayScale(),
                  simulator.seed(),
                  victims,
                  keep);
          QuotesOutcome outcome = new QuotesBench(plan, programs, screen).run();
          return new BenchConsole.Figures(
              QuotesText.json(outcome), QuotesText.text(outcome), outcome.holds());
        });
  }
}
