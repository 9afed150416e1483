package io.rialto.admin.cluster.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.NodeOrders;
import io.rialto.proto.cluster.UpgradeRowsReply;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code cluster upgrade}. */
@Command(
    name = "upgrade",
    mixinStandardHelpOptions = true,
    description = {
      "Brings the rows of all nodes into the newest form, at one log index, while they serve.",
      "Puts the jar of a custom state machine in force that all nodes were started with.",
      "To be run once all nodes have the new version; they cannot go back to the old one then."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all rows have the newest form",
      "1:there is no cluster, or a node cannot be asked or has an earlier version",
      "2:bad options"
    })
final class ClusterUpgradeVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private ClusterChoice choice;

  @Mixin private NodesByHand byHand;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter error = spec.commandLine().getErr();
    try (NodeOrders orders = orders(error)) {
      UpgradeRowsReply upgraded = orders.upgradeRows();
      out.println(json ? json(upgraded) : text(upgraded));
      out.flush();
      return ExitCodes.DONE;
    } catch (IOException e) {
      error.println("cluster upgrade: " + e.getMessage());
      return ExitCodes.FAILED;
    }
  }

  private NodeOrders orders(PrintWriter error) throws IOException, InterruptedException {
    return byHand.areMeant() ? byHand.orders() : new NodeOrders(choice.openRunning(error).file());
  }

  private static String json(UpgradeRowsReply upgraded) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("rowForm", upgraded.getRowForm())
        .put("machineVersion", upgraded.getMachineVersion())
        .put("machineDigest", upgraded.getMachineDigest())
        .put("logIndex", upgraded.getLogIndex())
        .toString();
  }

  private static String text(UpgradeRowsReply upgraded) {
    return "all rows have "
        + (upgraded.getMachineVersion() == 0
            ? "form " + upgraded.getRowForm()
            : "version " + upgraded.getMachineVersion())
        + (upgraded.getMachineDigest().isEmpty()
            ? ""
            : String.format(Locale.ROOT, " and jar %.12s", upgraded.getMachineDigest()))
        + (upgraded.getLogIndex() == 0
            ? " already"
            : " from log index " + upgraded.getLogIndex() + " on");
  }
}
