package io.rialto.client.cli;

import io.rialto.client.sdk.RialtoClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code price SYMBOL}. */
@Command(
    name = "price",
    description =
        "Shows a symbol's latest replicated price, however old. Unlike quote, it fetches and"
            + " logs nothing.")
@ReadOnly
final class PriceVerb extends CallVerb {
  @Parameters(paramLabel = "SYMBOL", description = "The stock symbol.")
  private String symbol;

  @Override
  int run(RialtoClient client) {
    return show(
        client.trading().latestQuote(HumanInput.symbol(symbol)).join(),
        (object, quote) -> object.setAll(ResourceJson.of(quote)),
        CallText::quote);
  }
}
