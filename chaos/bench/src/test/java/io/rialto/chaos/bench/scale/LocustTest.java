package io.rialto.chaos.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.rialto.chaos.bench.BenchUser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Locust with the shipped locustfile. */
class LocustTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Test
  void theExpectedBalanceIncludesADepositInFlightAtTheStop(@TempDir Path folder) throws Exception {
    Path locustfile = Path.of("../../distribution/scale/locustfile.py").toAbsolutePath();
    List<String> command =
        List.of(Installed.orSkip("locust", "python3-locust"), "-f", locustfile.toString());
    AtomicBoolean isInFlight = new AtomicBoolean();
    HttpServer gateway = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    gateway.createContext("/", LocustTest::done);
    gateway.createContext(
        "/api/v1/commands",
        exchange -> {
          isInFlight.set(true);
          await()
              .atMost(PATIENCE)
              .until(
                  () -> Files.readString(folder.resolve("locust.log")).contains("Shutting down"));
          done(exchange);
        });
    gateway.start();
    try (Processes processes = new Processes(folder)) {
      String url = "http://127.0.0.1:" + gateway.getAddress().getPort();
      Locust locust =
          new Locust(command, url, List.of(new BenchUser("trader", "secret")), processes, folder);
      await().atMost(PATIENCE).untilTrue(isInFlight);
      locust.stop();
      assertThat(locust.expectedCash()).isEqualTo(Map.of("trader", 100_000L));
    } finally {
      gateway.stop(0);
    }
  }

  private static void done(HttpExchange exchange) throws IOException {
    byte[] body = "{\"kind\":\"done\",\"code\":0,\"token\":\"t\"}".getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
