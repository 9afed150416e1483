package io.rialto.quoteproxy.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * Finnhub, Twelve Data and Alpha Vantage on one HTTPS port of loopback, as their documents and bug
 * reports describe them. Each checks the key where the real one expects it.
 */
final class ImitatedProvider implements AutoCloseable {
  static final String KEY = "s3cr3t+key/0123456789";
  private static final String PASSWORD = "imitated";

  interface Script {
    void answer(HttpExchange exchange) throws IOException;
  }

  private final HttpsServer server;
  private final Map<String, Script> scripts = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Path certificate;

  ImitatedProvider(Path directory) throws Exception {
    Path store = directory.resolve("provider.p12");
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    Process making =
        new ProcessBuilder(
                keytool,
                "-genkeypair",
                "-keyalg",
                "EC",
                "-alias",
                "it",
                "-dname",
                "CN=provider",
                "-ext",
                "san=ip:127.0.0.1",
                "-keystore",
                store.toString(),
                "-storepass",
                PASSWORD)
            .start();
    assertThat(making.waitFor()).isZero();
    KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    String encoded = Base64.getMimeEncoder().encodeToString(keys.getCertificate("it").getEncoded());
    certificate =
        Files.writeString(
            directory.resolve("provider.pem"),
            "-----BEGIN CERTIFICATE-----\n" + encoded + "\n-----END CERTIFICATE-----\n");
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(keys, PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(managers.getKeyManagers(), null, null);

    server = HttpsServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext("/", this::handle);
    server.start();
  }

  static Script reply(int status, String body, String... header) {
    return exchange -> {
      if (header.length > 0) {
        exchange.getResponseHeaders().set(header[0], header[1]);
      }
      byte[] bytes = body.replace('\'', '"').getBytes(UTF_8);
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
      exchange.close();
    };
  }

  static Script twelveDataError(int httpStatus, int code, String message) {
    return reply(httpStatus, "{'code':" + code + ",'message':'" + message + "','status':'error'}");
  }

  String url() {
    return "https://127.0.0.1:" + server.getAddress().getPort();
  }

  Path certificate() {
    return certificate;
  }

  /** For a symbol, or for a path that is no quote endpoint. */
  void answer(String symbol, Script script) {
    scripts.put(symbol, script);
  }

  void heal(String symbol) {
    scripts.remove(symbol);
  }

  void reset() {
    scripts.clear();
    requests.clear();
  }

  /** Each with its raw URL and headers. */
  List<String> requests() {
    return requests;
  }

  private void handle(HttpExchange exchange) throws IOException {
    requests.add(exchange.getRequestURI() + " " + exchange.getRequestHeaders().entrySet());
    String symbol = parameter(exchange, "symbol");
    long now = ManualTime.START_MILLIS / 1000;
    Script script =
        switch (exchange.getRequestURI().getPath()) {
          case "/api/v1/quote" ->
              KEY.equals(exchange.getRequestHeaders().getFirst("X-Finnhub-Token"))
                  ? scripts.getOrDefault(
                      symbol, reply(200, "{'c':261.74,'d':-1.1,'pc':262.84,'t':" + now + "}"))
                  : reply(401, "{'error':'Invalid API key'}");
          case "/quote" ->
              ("apikey " + KEY).equals(exchange.getRequestHeaders().getFirst("Authorization"))
                  ? scripts.getOrDefault(
                      symbol,
                      reply(
                          200,
                          "{'symbol':'"
                              + symbol
                              + "','currency':'USD','timestamp':1,'last_quote_at':"
                              + now
                              + ",'close':'41.29999'}"))
                  : twelveDataError(200, 401, "**apikey** parameter is incorrect or not specified");
          case "/query" ->
              KEY.equals(parameter(exchange, "apikey"))
                  ? scripts.getOrDefault(
                      symbol,
                      reply(
                          200,
                          "{'Global Quote':{'05. price':'51.7600','07. latest trading day':'2023-11-14'}}"))
                  : reply(200, "{'Error Message':'the parameter apikey is invalid or missing'}");
          default ->
              scripts.getOrDefault(
                  exchange.getRequestURI().getPath(), reply(404, "<h1>Not found</h1>"));
        };
    script.answer(exchange);
  }

  private static String parameter(HttpExchange exchange, String name) {
    return Arrays.stream(exchange.getRequestURI().getRawQuery().split("&"))
        .filter(pair -> pair.startsWith(name + "="))
        .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), UTF_8))
        .findFirst()
        .orElse("");
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
