package io.rialto.client.cli;

import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.calls.GetPriceSeriesRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code prices SYMBOL}. */
@Command(
    name = "prices",
    description =
        "Shows a symbol's prices over a day, a week or a month. It fetches no quote and logs"
            + " nothing. The text has at most 30 points, and --json has all.")
@ReadOnly
final class PricesVerb extends CallVerb {
  @Parameters(paramLabel = "SYMBOL", description = "The stock symbol.")
  private String symbol;

  @Option(
      names = "--range",
      paramLabel = "RANGE",
      description = "The period to show: day, week, or month for 30 days (default: day).")
  private String range = "day";

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description =
          "The end of the range, with its zone, such as 2030-01-31T21:00:00Z. A time in the"
              + " future means now (default: now).")
  private String until;

  @Override
  int run(RialtoClient client) {
    GetPriceSeriesRequest request =
        GetPriceSeriesRequest.newBuilder()
            .setSymbol(HumanInput.symbol(symbol))
            .setRange(filter("--range", range))
            .setUntilMillis(until == null ? 0 : untilMillis())
            .build();
    return show(
        client.trading().priceSeries(request).join(),
        (object, series) -> object.setAll(MarketJson.of(series)),
        MarketText::prices);
  }

  private long untilMillis() {
    String rule = "--until must be a time after 1970 with its zone, such as 2030-01-31T21:00:00Z";
    return HumanInput.millis(until)
        .orElseThrow(() -> new ParameterException(spec.commandLine(), rule));
  }
}
