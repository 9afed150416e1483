package io.rialto.client.cli;

import io.rialto.client.sdk.RejectedException;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code summary USER} and {@code summary --all}. */
@Command(
    name = "summary",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Shows one user's account, or all accounts at one log index. The read is"
          + " linearizable unless --stale is given, and is not recorded in the audit log.",
      "With --json, prints one object per line: user, logIndex, logTime, cash,"
          + " available, reserved, holdings, pendingBuys, pendingSells, buyTriggers,"
          + " sellTriggers, transactions, cursor."
    })
@ReadOnly
final class SummaryVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @ArgGroup(exclusive = true, multiplicity = "1")
  private Whose whose;

  @Option(
      names = "--stale",
      description = "Read the local state of any node. The result may be out of date.")
  private boolean stale;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  @Mixin private ClusterOptions cluster;

  private static final class Whose {

    @Parameters(paramLabel = "USER", description = "The user whose account to show.")
    private String user;

    @Option(names = "--all", description = "Show all accounts at one log index, sorted by user.")
    private boolean all;
  }

  @Override
  public Integer call() {
    Console console = new Console(spec.commandLine());
    Consistency consistency = stale ? Consistency.STALE : Consistency.STRICT;
    if (!whose.all) {
      CommandShape.checkUser(whose.user)
          .ifPresent(
              fault -> {
                throw new ParameterException(spec.commandLine(), fault);
              });
    }
    try (RialtoClient client = cluster.connect()) {
      return whose.all
          ? printAll(client, consistency, console)
          : printOne(client.summary(whose.user, consistency).join(), console);
    } catch (NoClusterException fault) {
      console.complain("summary: " + fault.getMessage());
      return ExitCodes.USAGE;
    }
  }

  private int printAll(RialtoClient client, Consistency consistency, Console console) {
    try {
      client.summaries(consistency, reply -> print(reply, console));
      return ExitCodes.DONE;
    } catch (RejectedException refused) {
      console.complain("summary: " + refused.getMessage());
      return ExitCodes.REJECTED;
    } catch (IOException failure) {
      console.complain("summary: " + failure.getMessage());
      return ExitCodes.RETRY;
    }
  }

  private int printOne(SummaryReply reply, Console console) {
    if (reply.getCode() == ResultCode.OK) {
      print(reply, console);
      return ExitCodes.DONE;
    }
    if (json) {
      console.printJson(
          JsonNodeFactory.instance
              .objectNode()
              .put("user", whose.user)
              .put("code", reply.getCodeValue())
              .put("name", reply.getCode().name())
              .put("message", reply.getMessage()));
    }
    console.complain("summary: " + console.bad(reply.getCode().name()) + " " + reply.getMessage());
    return reply.getCodeValue() < 8_000 ? ExitCodes.REJECTED : ExitCodes.RETRY;
  }

  private void print(SummaryReply reply, Console console) {
    if (json) {
      console.printJson(
          SummaryJson.of(reply.getSummary(), reply.getLogIndex(), reply.getLogTimeMillis())
              .put("cursor", reply.getEventCursor().isEmpty() ? null : reply.getEventCursor()));
    } else {
      new SummaryText(console)
          .print(reply.getSummary(), reply.getLogIndex(), reply.getLogTimeMillis());
    }
  }
}
