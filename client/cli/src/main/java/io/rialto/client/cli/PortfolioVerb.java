package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.Portfolio;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code portfolio USER}. */
@Command(
    name = "portfolio",
    description =
        "Shows an account's value, profit, return and positions. Old prices are fetched again"
            + " in the background, for the next call.")
final class PortfolioVerb extends CallVerb {
  @Parameters(paramLabel = "USER", description = "The account's user.")
  private String user;

  @Override
  int run(RialtoClient client) {
    CallResult<Portfolio> result = client.trading().portfolio(user).join();
    return show(
        result,
        (object, portfolio) -> object.set("portfolio", GroupJson.of(portfolio)),
        portfolio -> ValueText.at(result.reply().getLogTimeMillis()).portfolio(portfolio));
  }
}
