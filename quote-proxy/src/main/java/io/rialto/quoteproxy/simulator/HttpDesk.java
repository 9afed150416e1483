package io.rialto.quoteproxy.simulator;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.rialto.proto.shape.Money;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.quoteproxy.Limits;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The simulated market behind the form of Finnhub's quote endpoint, for chaos runs and for trying
 * an HTTP source without an account. Each {@link Fault} becomes one that HTTP providers have.
 */
final class HttpDesk implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HttpDesk.class);
  private static final String QUERY = "symbol=";
  private static final String ZEROS = "{\"c\":0,\"d\":null,\"dp\":null,\"pc\":0,\"t\":0}";
  private static final int TOO_MANY_REQUESTS = 429;

  private static final String COMPANIES =
      """
      [{"symbol":"AAPL","description":"APPLE INC","currency":"USD"},
       {"symbol":"CROX","description":"CROCS INC","currency":"USD"},
       {"symbol":"DUOL","description":"DUOLINGO INC","currency":"USD"},
       {"symbol":"FIZZ","description":"NATIONAL BEVERAGE CORP","currency":"USD"},
       {"symbol":"WING","description":"WINGSTOP INC","currency":"USD"},
       {"symbol":"YETI","description":"YETI HOLDINGS INC","currency":"USD"}]
      """;

  private final Desk desk;
  private final HttpServer server;

  HttpDesk(InetSocketAddress listen, Desk desk) throws IOException {
    this.desk = desk;
    server = HttpServer.create(listen, 0);
    server.createContext("/api/v1/quote", this::handle);
    server.createContext("/api/v1/stock/symbol", HttpDesk::list);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  private static void list(HttpExchange exchange) throws IOException {
    try (exchange) {
      send(exchange, HttpURLConnection.HTTP_OK, COMPANIES, 0);
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    String query = String.valueOf(exchange.getRequestURI().getQuery());
    String symbol = query.startsWith(QUERY) ? query.substring(QUERY.length()) : "";
    if (!SymbolRules.EXCHANGE.accepts(symbol)) {
      try (exchange) {
        send(exchange, HttpURLConnection.HTTP_OK, ZEROS, 0);
      }
      return;
    }
    Market.Answer answer = desk.next(symbol.toUpperCase(Locale.ROOT));
    boolean isSilent = answer.fault().filter(Fault.SILENT::equals).isPresent();
    long delayMillis = isSilent ? Limits.SIMULATOR_SILENCE_MILLIS : answer.delayMillis();
    CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS)
        .execute(() -> reply(exchange, symbol, answer));
  }

  private void reply(HttpExchange exchange, String symbol, Market.Answer answer) {
    long second = Instant.now().getEpochSecond();
    long cents = desk.priceCents(symbol, answer, TimeUnit.SECONDS.toMillis(second));
    String close = Money.format(desk.previousCloseCents(symbol, TimeUnit.SECONDS.toMillis(second)));
    String quote = "{\"c\":" + Money.format(cents) + ",\"pc\":" + close + ",\"t\":" + second + "}";
    try (exchange) {
      if (answer.fault().isEmpty()) {
        send(exchange, HttpURLConnection.HTTP_OK, quote, 0);
        return;
      }
      switch (answer.fault().get()) {
        case WRONG_SYMBOL -> send(exchange, HttpURLConnection.HTTP_OK, ZEROS, 0);
        case WRONG_USER -> {
          exchange.getResponseHeaders().set("Retry-After", "1");
          send(exchange, TOO_MANY_REQUESTS, "API limit reached", 0);
        }
        case BAD_PRICE ->
            send(exchange, HttpURLConnection.HTTP_OK, "{\"error\":\"Internal error\"}", 0);
        case GARBAGE ->
            send(exchange, HttpURLConnection.HTTP_BAD_GATEWAY, "<h1>Bad gateway</h1>", 0);
        case CUT_SHORT -> send(exchange, HttpURLConnection.HTTP_OK, quote, quote.length() / 2);
        case OVERSIZED ->
            send(
                exchange,
                HttpURLConnection.HTTP_OK,
                quote + " ".repeat(Limits.HTTP_REPLY_BYTES_MAX),
                0);
        case SILENT, CLOSE -> LOG.debug("closing a connection without a reply");
      }
    } catch (IOException gone) {
      LOG.debug("a reply was not taken", gone);
    }
  }

  private static void send(HttpExchange exchange, int status, String body, int bytesWithheld)
      throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.US_ASCII);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes, 0, bytes.length - bytesWithheld);
    exchange.getResponseBody().flush();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
