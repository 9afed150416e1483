package io.rialto.chaos;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Finnhub's quotes on loopback, at the prices and in the trading hours that a test chooses. */
final class ImitatedMarket implements AutoCloseable {
  private final HttpServer server;
  private final Map<String, Integer> requests = new HashMap<>();
  private Map<String, Integer> dollars = Map.of();

  /** The time of every price during the night; null by day. */
  private Instant closedAt;

  ImitatedMarket() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/api/v1/quote", this::answer);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Also ends the night. Other symbols are unknown. */
  synchronized void tradeAt(Map<String, Integer> prices) {
    dollars = prices;
    closedAt = null;
  }

  synchronized void beginNight() {
    closedAt = Instant.now();
  }

  synchronized int requests(String symbol) {
    return requests.getOrDefault(symbol, 0);
  }

  private synchronized String quote(String symbol) {
    requests.merge(symbol, 1, Integer::sum);
    long second = (closedAt == null ? Instant.now() : closedAt).getEpochSecond();
    return dollars.containsKey(symbol)
        ? "{\"c\":" + dollars.get(symbol) + ",\"t\":" + second + "}"
        : "{\"c\":0,\"d\":null,\"t\":0}";
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String symbol = exchange.getRequestURI().getQuery().replace("symbol=", "");
      byte[] body = quote(symbol).getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
