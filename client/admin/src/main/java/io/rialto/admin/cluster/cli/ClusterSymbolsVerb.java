package io.rialto.admin.cluster.cli;

import io.rialto.admin.ExitCodes;
import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.NodeOrders;
import io.rialto.client.cli.ReadOnly;
import io.rialto.files.StandardOutput;
import io.rialto.proto.shape.SymbolRules;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code cluster symbols}. */
@Command(
    name = "symbols",
    description = {
      "Shows which stock symbols the cluster accepts, or switches it to exchange symbols.",
      "course: 1 to 3 letters. exchange: tickers of up to 20 characters, such as AAPL or BRK.B.",
      "The switch cannot be undone.",
      "Subcommands read $AAPL as AAPL; in a shell, put it in single quotes."
    },
    exitCodeList = {
      "0:the setting is shown, and is the one that was asked for",
      "1:there is no cluster or no leader, or the switch was refused or not confirmed",
      "2:invalid options"
    })
@ReadOnly(unless = "exchange")
final class ClusterSymbolsVerb extends ClusterSubcommand {
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "exchange",
      converter = SymbolRulesName.class,
      description = "Switch to exchange symbols.")
  private SymbolRules wanted;

  @Mixin private ClusterChoice choice;
  @Mixin private NodesByHand byHand;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter error = spec.commandLine().getErr();
    try (NodeOrders orders =
        byHand.areMeant() ? byHand.orders() : new NodeOrders(choice.openRunning(error).file())) {
      SymbolRules rules =
          wanted == SymbolRules.EXCHANGE ? orders.switchToExchangeSymbols() : orders.symbols();
      if (wanted == SymbolRules.EXCHANGE) {
        StandardOutput.noteChange("the cluster accepts exchange symbols");
      }
      if (wanted != null && wanted != rules) {
        throw new ClusterException(
            "a cluster cannot go back to course: accounts may hold long symbols");
      }
      ClusterChoice.say(
          spec.commandLine().getOut(),
          json
              ? JsonNodeFactory.instance.objectNode().put("symbols", rules.word()).toString()
              : text(rules));
      return ExitCodes.DONE;
    } catch (IOException e) {
      error.println("cluster symbols: " + e.getMessage());
      return ExitCodes.FAILED;
    }
  }

  private String text(SymbolRules rules) {
    return switch (rules) {
      case COURSE ->
          "course: symbols have 1 to 3 letters"
              + System.lineSeparator()
              + "Next: ./rialto cluster symbols exchange"
              + byHand.words()
              + ", to accept tickers such as AAPL";
      case EXCHANGE -> "exchange: symbols have up to 20 characters, such as AAPL or BRK.B";
    };
  }
}
