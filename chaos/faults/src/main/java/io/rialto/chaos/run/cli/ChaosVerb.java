package io.rialto.chaos.run.cli;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.check.GapOptions;
import io.rialto.chaos.check.Judgement;
import io.rialto.chaos.cluster.ClusterKind;
import io.rialto.chaos.report.ReportJson;
import io.rialto.chaos.report.ReportPage;
import io.rialto.chaos.report.RunReport;
import io.rialto.chaos.report.RunText;
import io.rialto.chaos.run.ChaosPlan;
import io.rialto.chaos.run.ChaosRun;
import io.rialto.chaos.run.GeneratorException;
import io.rialto.chaos.run.Scenario;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.IgnoresClusterVariables;
import io.rialto.client.cli.Json;
import io.rialto.client.cli.MachineChoice;
import io.rialto.client.cli.OutputFile;
import io.rialto.client.cli.Reason;
import io.rialto.client.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code chaos}. */
@Command(
    name = "chaos",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Runs a fault-injection test on a temporary cluster. Many users trade while the"
          + " faults that this host supports are injected and healed; the recorded history is"
          + " then checked against every guarantee.",
      "Ctrl-C ends the run early and cleanly. Stops all processes that it started"
          + " before it exits.",
      "Skips the faults that this host lacks the means for, and says what to install. Disk"
          + " faults need gcc and libc6-dev, and clock faults libfaketime. power-cut and full-disk"
          + " also need root, loop devices, mkfs.ext4 and mount. They mount a sparse file system"
          + " of 4 GB for each node: if the run is killed, unmount each such DIRECTORY and delete"
          + " its image DIRECTORY.disk."
    },
    exitCodeOnExecutionException = ExitCodes.NO_VERDICT,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:pass: every guarantee held, and the run did enough to show it",
      "1:fail: a guarantee was violated; or the verdict is unknown, as with a gap in the coverage, which is not a pass",
      "2:invalid options",
      "3:the run could not be completed; there is no verdict"
    })
@IgnoresClusterVariables
public final class ChaosVerb implements Callable<Integer> {

  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);

  @Spec private CommandSpec spec;

  @Option(names = "--list", description = "List the scenarios and exit.")
  private boolean list;

  @Option(
      names = "--scenario",
      paramLabel = "NAME",
      defaultValue = "everything",
      description = "The scenario to run; see --list (default: ${DEFAULT-VALUE}).")
  private String scenario;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "Duration of fault injection in seconds (default: set by the scenario).")
  private Integer seconds;

  @Option(
      names = "--seed",
      paramLabel = "S",
      defaultValue = "1",
      description =
          "Random seed for the fault schedule, workload and prices (default:"
              + " ${DEFAULT-VALUE}). An odd seed enables mTLS and authentication and takes frequent"
              + " snapshots, and an even one does not, so run both.")
  private long seed;

  @Option(
      names = "--cluster",
      paramLabel = "KIND",
      defaultValue = "processes",
      description =
          "How to run the nodes: processes, namespaces or containers (default:"
              + " ${DEFAULT-VALUE}). With processes, network faults hit only Raft traffic. The"
              + " others hit all packets between nodes. Namespaces need Linux, root, ip, nsenter,"
              + " Python 3 and /dev/net/tun. Containers need Docker on Linux, and for network"
              + " faults root, iptables and nsenter.")
  private String cluster;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of nodes, 3 to 7 (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description =
          "Output directory for the history, logs and report; must not exist (default:"
              + " .rialto/chaos/SCENARIO-SEED-TIME).")
  private Path directory;

  @Mixin private MachineChoice machine;

  @Mixin private GapOptions gaps;

  @Option(names = "--keep", description = "Also keep the nodes' data.")
  private boolean keep;

  @Option(names = "--json", description = "Print the outcome as one JSON object.")
  private boolean json;

  @Override
  public Integer call() throws InterruptedException {
    if (list) {
      printList();
      return ExitCodes.DONE;
    }
    boolean symbols = Charset.defaultCharset().name().startsWith("UTF");
    try {
      Path root = Checkout.root();
      ChaosPlan plan = validPlan(root);
      ChaosView view = new ChaosView(System.err, Terminal.isStandardError(), symbols);
      try (ChaosRun run = new ChaosRun(plan, Programs.below(root), view)) {
        RunReport report = run.run();
        print(report, write(report, plan.directory()), symbols);
        return report.judgement() == Judgement.PASS ? ExitCodes.DONE : ExitCodes.FAILED;
      }
    } catch (IOException e) {
      spec.commandLine().getErr().println("chaos: " + Reason.of(e));
      return ExitCodes.NO_VERDICT;
    } catch (GeneratorException e) {
      spec.commandLine().getErr().println("chaos: " + e.getMessage());
      e.getCause().printStackTrace(spec.commandLine().getErr());
      return ExitCodes.NO_VERDICT;
    }
  }

  private ChaosPlan validPlan(Path root) throws IOException {
    try {
      return plan(root);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private ChaosPlan plan(Path root) throws IOException {
    Scenario chosen =
        Scenario.named(scenario)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "no scenario " + scenario + "; there are " + scenarioNames()));
    Path folder =
        directory != null
            ? directory
            : Checkout.state(root)
                .resolve("chaos")
                .resolve(
                    chosen.word()
                        + "-"
                        + seed
                        + "-"
                        + MOMENT.format(LocalDateTime.now(ZoneId.systemDefault())));
    if (Files.exists(folder)) {
      throw new IOException(folder + " exists already: name another --directory");
    }
    return new ChaosPlan(
        chosen,
        seconds == null ? chosen.seconds() : seconds,
        seed,
        clusterKind(),
        nodes,
        folder,
        keep,
        machine.jar(),
        Optional.empty(),
        gaps.allowed());
  }

  private ClusterKind clusterKind() {
    return Arrays.stream(ClusterKind.values())
        .filter(kind -> word(kind).equals(cluster))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no cluster of "
                        + cluster
                        + "; there are "
                        + Arrays.stream(ClusterKind.values())
                            .map(ChaosVerb::word)
                            .collect(Collectors.joining(", "))));
  }

  private static String word(ClusterKind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  private static String scenarioNames() {
    return Arrays.stream(Scenario.values()).map(Scenario::word).collect(Collectors.joining(", "));
  }

  private static Path write(RunReport report, Path directory) throws IOException {
    Path page = directory.resolve("report.html");
    OutputFile.write(page, ReportPage.html(report));
    OutputFile.write(
        directory.resolve("report.json"),
        Json.MAPPER
            .writerWithDefaultPrettyPrinter()
            .writeValueAsString(ReportJson.whole(report, page)));
    return page;
  }

  private void print(RunReport report, Path page, boolean symbols) {
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      out.println(ReportJson.summary(report, page));
    } else {
      out.print(new RunText(Terminal.isStandardOutput(), symbols).text(report, page));
      out.println(
          report.judgement() == Judgement.PASS
              ? "Next: open it in a browser, or ./rialto chaos --list for one thing at a time"
              : "Next: open it in a browser; again: " + report.settings().repeat());
    }
    out.flush();
  }

  private void printList() {
    PrintWriter out = spec.commandLine().getOut();
    for (Scenario each : Scenario.values()) {
      out.printf(Locale.ROOT, "%-20s %4d s  %s%n", each.word(), each.seconds(), each.title());
    }
    out.println("Next: ./rialto chaos --scenario leader-killed; see docs/coding/testing.md");
    out.flush();
  }
}
