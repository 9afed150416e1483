package io.rialto.client.cli;

import io.rialto.client.sdk.RejectedException;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchRequest;
import io.rialto.proto.trading.WatchedRow;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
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

/** {@code watch USER...} and {@code watch --all}. */
@Command(
    name = "watch",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Shows accounts, and again whenever they change, until interrupted. Continues across node"
          + " failures, and is not recorded in the audit log.",
      "With --json, prints one object per line in the format of summary."
    })
@ReadOnly
final class WatchVerb implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @ArgGroup(exclusive = true, multiplicity = "1")
  private Whose whose;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  @Mixin private ClusterOptions cluster;

  private static final class Whose {

    @Parameters(
        paramLabel = "USER",
        arity = "1..*",
        description = "The users whose accounts to watch, at most 100.")
    private List<String> users = List.of();

    @Option(names = "--all", description = "Watch all accounts.")
    private boolean all;
  }

  @Override
  public Integer call() {
    Console console = new Console(spec.commandLine());
    whose.users.stream()
        .map(CommandShape::checkUser)
        .flatMap(Optional::stream)
        .findFirst()
        .ifPresent(
            fault -> {
              throw new ParameterException(spec.commandLine(), fault);
            });
    try (RialtoClient client = cluster.connect()) {
      client.watch(
          WatchRequest.newBuilder().addAllUsers(whose.all ? List.of() : whose.users).build(),
          reply -> {
            print(reply, console);
            if (System.out.checkError()) {
              client.abort();
            }
          });
      return ExitCodes.DONE;
    } catch (NoClusterException fault) {
      console.complain("watch: " + fault.getMessage());
      return ExitCodes.USAGE;
    } catch (RejectedException refused) {
      console.complain("watch: " + refused.getMessage());
      return ExitCodes.REJECTED;
    } catch (IOException failure) {
      console.complain("watch: " + failure.getMessage());
      return ExitCodes.RETRY;
    }
  }

  private void print(WatchReply reply, Console console) {
    for (WatchedRow row : reply.getRowsList()) {
      if (json) {
        console.printJson(
            JsonNodeFactory.instance
                .objectNode()
                .put("logIndex", reply.getLogIndex())
                .put("key", row.getKey())
                .put("value", row.hasValue() ? row.getValue().toByteArray() : null));
      } else {
        console.print(
            row.getKey()
                + (row.hasValue() ? " is new" : " is gone")
                + " at log index "
                + reply.getLogIndex());
      }
    }
    for (Summary account : reply.getAccountsList()) {
      if (json) {
        console.printJson(SummaryJson.of(account, reply.getLogIndex(), reply.getLogTimeMillis()));
      } else {
        new SummaryText(console).print(account, reply.getLogIndex(), reply.getLogTimeMillis());
      }
    }
  }
}
