package io.rialto.chaos.prove;

import io.rialto.admin.ExitCodes;
import io.rialto.chaos.audit.Claim;
import io.rialto.chaos.terminal.ProgressView;
import io.rialto.client.cli.ClusterPlace;
import io.rialto.client.cli.Reason;
import io.rialto.client.cli.Terminal;
import io.rialto.client.sdk.RialtoClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code prove}. */
@Command(
    name = "prove",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Checks a running cluster for lost or duplicated commands while you inject"
          + " faults. Sends commands for many users while you kill or pause nodes or transfer"
          + " leadership, then looks up each command in the audit log.",
      "The commands move cash in the accounts prove-001 to prove-100. They need no prices and arm"
          + " no trigger. Ctrl-C stops the run and checks what was sent.",
      "Requires an administrator login if authentication is enabled."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every command is in the audit log once",
      "1:a command was lost, duplicated or not answered",
      "2:invalid options, or no cluster",
      "3:the run could not be completed, or its commands did not reach the log; there is no verdict",
      "130:stopped by Ctrl-C"
    })
public final class ProveVerb implements Callable<Integer> {

  private static final int COMMANDS_MAX = 9_999;

  @Spec private CommandSpec spec;

  @Option(
      names = "--commands",
      paramLabel = "N",
      defaultValue = "6000",
      description = "Number of commands, at most 9999 (default: ${DEFAULT-VALUE}).")
  private int commands;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "200",
      description = "Commands per second (default: ${DEFAULT-VALUE}).")
  private double rate;

  @Option(
      names = "--json",
      description = "Print one JSON object per line: progress, then the result.")
  private boolean json;

  @ArgGroup(exclusive = true)
  private ClusterPlace place = new ClusterPlace();

  @Override
  public Integer call() throws InterruptedException {
    if (commands < 1 || commands > COMMANDS_MAX || !(rate > 0)) {
      throw new ParameterException(
          spec.commandLine(), "--commands must be 1 to " + COMMANDS_MAX + ", and --rate above 0");
    }
    try (StopSignal stop = new StopSignal()) {
      return run(stop);
    }
  }

  private int run(StopSignal stop) throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    ProgressView view =
        ProgressView.ofCommands(
            System.err,
            Terminal.isStandardError(),
            Charset.defaultCharset().name().startsWith("UTF"));
    Silence silence = new Silence(state -> show(state, view, out));
    try (RialtoClient client = RialtoClient.connectFailFast(place.options(null))) {
      view.workloadStarts("sending " + commands + " commands: inject faults now", commands);
      List<Claim> claims =
          new Proof(client, place.endpoints(), silence).run(commands, rate, stop::isReceived);
      // Fewer, after a stop.
      commands = silence.finished().size();
      view.workloadEnds();
      conclude(silence.state(), claims, out);
      return claims.stream().allMatch(Claim::holds) ? ExitCodes.DONE : ExitCodes.FAILED;
    } catch (IOException failure) {
      view.workloadEnds();
      if (json) {
        print(object(silence.state()).put("isOver", true).put("fault", Reason.of(failure)), out);
      }
      spec.commandLine().getErr().println("prove: " + Reason.of(failure));
      return ExitCodes.NO_VERDICT;
    }
  }

  private void show(Silence.State state, ProgressView view, PrintWriter out) {
    if (json) {
      print(object(state), out);
    } else {
      view.workloadProgress(state.answered());
    }
  }

  private static void print(ObjectNode object, PrintWriter out) {
    out.println(object);
    out.flush();
  }

  private ObjectNode object(Silence.State state) {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("sent", commands);
    object.put("answered", state.answered());
    object.put("underWay", state.underWay());
    object.put("silenceMillis", state.silenceMillis());
    object.put("underWayThen", state.underWayThen());
    object.put("isOver", false);
    object.putArray("claims");
    return object;
  }

  private void conclude(Silence.State state, List<Claim> claims, PrintWriter out) {
    if (json) {
      ObjectNode object = object(state).put("isOver", true);
      ArrayNode array = object.putArray("claims");
      claims.forEach(
          claim ->
              array
                  .addObject()
                  .put("holds", claim.holds())
                  .put("claim", claim.claim())
                  .put("detail", claim.detail()));
      print(object, out);
      return;
    }
    out.println(
        "Longest time without a reply: "
            + state.silenceMillis()
            + " ms, with "
            + state.underWayThen()
            + " commands in flight.");
    for (Claim claim : claims) {
      out.println(
          (claim.holds() ? "yes  " : "NO   ") + claim.printed() + " (" + claim.detail() + ")");
    }
    out.flush();
  }
}
