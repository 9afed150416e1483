package io.rialto.chaos.bench.cli;

import io.rialto.chaos.bench.scale.ScaleBench;
import io.rialto.chaos.bench.scale.ScaleOutcome;
import io.rialto.chaos.bench.scale.ScalePlan;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.OutputFile;
import io.rialto.client.cli.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bench scale}. */
@Command(
    name = "scale",
    description = {
      "Ramps load up and down with Locust through HAProxy, adds and removes gateways as"
          + " Kubernetes' autoscaler would, kills the leader, and checks every balance.",
      "The control run has two gateways before any is added. The baseline has two in windows that"
          + " alternate with all gateways, and the speedup compares those.",
      "Needs haproxy, locust, taskset, and Linux control groups for the gateways' CPU quota."
          + " Takes about seven minutes."
    },
    exitCodeList = {
      "0:measured; no request failed, and all balances are right",
      "1:measured, but one of these checks failed, or two gateways did not saturate",
      "2:invalid options",
      "3:the run could not be completed; there are no results"
    })
final class BenchScaleVerb extends BenchSubcommand {
  @Spec private CommandSpec spec;

  @Option(
      names = "--users",
      paramLabel = "N",
      defaultValue = "200",
      description = "Authenticated users (default: ${DEFAULT-VALUE}).")
  private int users;

  @Option(
      names = "--gateways",
      paramLabel = "N",
      description =
          "The most gateways, 3 to 32; the run starts and ends with 2"
              + " (default: 2 per core, at least 4).")
  private int gateways = Math.min(32, Math.max(4, 2 * Runtime.getRuntime().availableProcessors()));

  @Option(
      names = "--quota",
      paramLabel = "CORES",
      defaultValue = "0.06",
      description = "CPU quota of each gateway, 0.01 to 8 (default: ${DEFAULT-VALUE}).")
  private double quotaCores;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "30",
      description =
          "Length of the control run and of each ramp; an alternating window lasts a fifth of it"
              + " (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--cgroup",
      paramLabel = "DIR",
      description = "A control group that you may write to, if you are not root.")
  private Optional<Path> cgroup = Optional.empty();

  @Option(
      names = "--share-cores",
      description = "Run the gateways on the same cores as Locust, HAProxy and the nodes.")
  private boolean sharesCores;

  @Option(
      names = "--chart",
      paramLabel = "FILE",
      description = "Where to write the SVG chart (default: .rialto/reports/scale.svg).")
  private Path chart = Checkout.state(Checkout.root()).resolve("reports/scale.svg");

  @Option(names = "--keep", description = "Keep the cluster directory (data and logs).")
  private boolean keep;

  @Mixin private BenchConsole console;

  @Override
  public Integer call() throws InterruptedException {
    return console.carryThrough(
        "bench scale",
        "open " + chart,
        (programs, screen) -> {
          ScalePlan plan =
              new ScalePlan(
                  users, gateways, quotaCores, Duration.ofSeconds(seconds), cgroup, sharesCores);
          if (Files.isDirectory(chart)) {
            throw new IllegalArgumentException("--chart names a directory: " + chart);
          }
          Files.createDirectories(chart.toAbsolutePath().getParent());
          ScaleOutcome outcome = new ScaleBench(plan, programs, screen).run(keep);
          writeChart(outcome);
          return new BenchConsole.Figures(outcome.json(), outcome.text(), outcome.holds());
        });
  }

  /** The figures took minutes, and are worth having without it. */
  private void writeChart(ScaleOutcome outcome) {
    try {
      OutputFile.write(chart, outcome.chart());
    } catch (IOException e) {
      spec.commandLine().getErr().println("bench scale: there is no chart: " + Reason.of(e));
    }
  }
}
