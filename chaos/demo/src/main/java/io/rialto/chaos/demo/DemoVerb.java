package io.rialto.chaos.demo;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.cli.SimulatorOptions;
import io.rialto.chaos.terminal.ProgressView;
import io.rialto.client.cli.Checkout;
import io.rialto.client.cli.Reason;
import io.rialto.client.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code demo}. */
@Command(
    name = "demo",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Demonstrates leader failover on a temporary cluster. Replays a workload, kills"
          + " the leader with SIGKILL partway through, restarts it, and verifies as a client"
          + " that no command was lost or duplicated.",
      "Stops all processes that it started before it exits."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all checks passed",
      "1:a check failed",
      "2:invalid options",
      "3:the run could not be completed; there is no verdict"
    })
public final class DemoVerb implements Callable<Integer> {

  private static final Path WORKLOAD = Path.of("workloads", "files", "demo.txt");

  @Spec private CommandSpec spec;

  @Option(
      names = "--workload",
      paramLabel = "FILE",
      description = "The workload to replay (default: workloads/files/demo.txt).")
  private Path workload;

  @Option(
      names = "--kills",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Number of times to kill the leader, at even intervals (default:" + " ${DEFAULT-VALUE}).")
  private int kills;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--step",
      description = "Wait for Enter before each event, and explain what to look for.")
  private boolean step;

  @Option(
      names = "--watch",
      description =
          "Print the URL of a page that shows the demo, and start when the page is opened.")
  private boolean watch;

  @Mixin private SimulatorOptions simulator;

  @Option(names = "--secure", description = "Enable TLS and authentication in the cluster.")
  private boolean secure;

  @Option(names = "--keep", description = "Keep the cluster directory (data, logs and audit log).")
  private boolean keep;

  @Option(
      names = "--details",
      description =
          "Also print counts and latencies by command; these include the waits for quotes.")
  private boolean details;

  @Option(names = "--json", description = "Print the outcome as one JSON object.")
  private boolean json;

  @Override
  public Integer call() throws InterruptedException {
    boolean symbols = Charset.defaultCharset().name().startsWith("UTF");
    try {
      Path root = Checkout.root();
      DemoPlan plan =
          new DemoPlan(
              workload == null ? root.resolve(WORKLOAD) : workload,
              nodes,
              kills,
              simulator.delayScale(),
              simulator.seed(),
              secure,
              keep,
              watch);
      ProgressView view = ProgressView.ofCommands(System.err, Terminal.isStandardError(), symbols);
      DemoOutcome outcome = new Demo(plan, Programs.below(root), steps(view), view).run();
      print(outcome, symbols);
      return outcome.verdict().holds() ? ExitCodes.DONE : ExitCodes.FAILED;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    } catch (IOException e) {
      spec.commandLine().getErr().println("demo: " + Reason.of(e));
      return ExitCodes.NO_VERDICT;
    }
  }

  private Steps steps(ProgressView view) {
    return step ? Steps.of(System.in, view::event) : Steps.none();
  }

  private void print(DemoOutcome outcome, boolean symbols) {
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      out.println(DemoText.json(outcome));
    } else {
      if (details) {
        out.print(DemoText.details(outcome));
      }
      out.print(new DemoText(Terminal.isStandardOutput(), symbols).text(outcome));
      out.println(
          outcome.verdict().holds()
              ? "Next: ./rialto demo --kills 3, or a cluster to keep: ./rialto cluster up"
              : "Next: ./rialto demo --keep --seed "
                  + outcome.plan().seed()
                  + ", to look into its logs");
    }
    out.flush();
  }
}
