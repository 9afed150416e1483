package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.Portfolio;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code portfolio USER} and {@code portfolio --all --csv}. */
@Command(
    name = "portfolio",
    description = "Shows an account's value, profit, return and positions, at fresh prices.")
@ReadOnly
final class PortfolioVerb extends ExportVerb {
  @Parameters(paramLabel = "USER", arity = "0..1", description = "The account's user.")
  private String user;

  @Option(
      names = "--all",
      description = "With --csv: all accounts' holdings. Requires the administrator role.")
  private boolean all;

  @Option(names = "--csv", description = "With --all: print CSV for a spreadsheet.")
  private boolean csv;

  @Mixin private FreshPrices prices;

  @Override
  int run(RialtoClient client) {
    require(all == csv && all == (user == null), "give either USER or --all --csv");
    require(!(all && json), "an export is CSV, and takes no --json");
    filter("USER", user);
    return prices.then(
        this, client, all ? "" : user, _ -> all ? export(client, new HoldingsCsv()) : show(client));
  }

  private int show(RialtoClient client) {
    CallResult<Portfolio> result = client.trading().portfolio(user).join();
    return show(
        result,
        (object, portfolio) -> object.set("portfolio", GroupJson.of(portfolio)),
        portfolio -> ValueText.at(result.reply().getLogTimeMillis()).portfolio(portfolio));
  }
}
