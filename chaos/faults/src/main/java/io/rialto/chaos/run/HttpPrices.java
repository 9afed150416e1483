package io.rialto.chaos.run;

import io.rialto.admin.cluster.Ports;
import io.rialto.admin.cluster.PriceSettings;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * What the scenario {@code http-prices} changes: the proxy asks the simulator through Finnhub's
 * preset, and the workload has long tickers.
 */
final class HttpPrices {
  /** For the nodes. */
  static final String EXCHANGE_SYMBOLS = "--symbols=exchange";

  /** The preset rejects the last without a request; the one before makes 20 characters. */
  private static final List<String> ENDINGS =
      List.of("", "X", ".B", "-A", "&M", "7", "Q.A", "LONGEST1234567890", ".TO");

  /** A quote lasts a minute, so without new symbols few requests would meet a fault. */
  private static final int QUOTES_PER_NEW_SYMBOL = 20;

  private static final String REQUESTS_PER_MINUTE = "600";

  private HttpPrices() {}

  /** Sets a cluster up that has not been started. */
  static void use(ProcessCluster cluster) throws IOException {
    String endpoint = Programs.loopback(Ports.free(1).get(0));
    cluster.setSimulatorOptions(List.of("--http", endpoint));
    cluster.setEnvironment(ProcessCluster.QUOTE_PROXY, Map.of("FINNHUB_API_KEY", "simulated"));
    new PriceSettings(
            Map.of(
                PriceSettings.SOURCE,
                List.of("finnhub"),
                "--prices-url",
                List.of("http://" + endpoint),
                "--prices-per-minute",
                List.of(REQUESTS_PER_MINUTE)))
        .save(cluster.file());
  }

  /** The command with a ticker in place of its symbol, nearly always the same for the same. */
  static Command withTicker(Command command, Random random) {
    String symbol = command.getSymbol();
    if (symbol.isEmpty()) {
      return command;
    }
    boolean isNew =
        command.getKind() == CommandKind.QUOTE && random.nextInt(QUOTES_PER_NEW_SYMBOL) == 0;
    String ending =
        isNew
            ? Integer.toString(random.nextInt(Integer.MAX_VALUE))
            : ENDINGS.get(Math.floorMod(symbol.hashCode(), ENDINGS.size()));
    return command.toBuilder().setSymbol(symbol + ending).build();
  }
}
