package io.rialto.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Health and metrics on one port. */
class MetricsTest {
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void aMetricThatHangsKeepsNoSupervisorWaiting() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    Metrics metrics =
        new Metrics()
            .with(
                registry ->
                    Gauge.builder("rialto.slow", () -> valueOnceReleased(asked, release))
                        .description("As of a disk that hangs.")
                        .register(registry));
    try (PagePort port = PagePort.of(ANY_PORT, () -> List.of("hangs"), metrics)) {
      CompletableFuture<HttpResponse<String>> scrape =
          http.sendAsync(request(port, "/metrics"), HttpResponse.BodyHandlers.ofString());
      asked.await();

      assertThat(get(port, "/live").statusCode()).isEqualTo(200);
      assertThat(get(port, "/ready").body())
          .isEqualTo("{\"ready\":false,\"reasons\":[\"hangs\"]}\n");
      assertThat(scrape).isNotDone();

      release.countDown();
      assertThat(scrape.get().body()).contains("\nrialto_slow 7.0\n", "\njvm_memory_used_bytes{");
    }
  }

  private static double valueOnceReleased(CountDownLatch asked, CountDownLatch release) {
    asked.countDown();
    try {
      release.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    return 7;
  }

  private HttpResponse<String> get(PagePort port, String path)
      throws IOException, InterruptedException {
    return http.send(request(port, path), HttpResponse.BodyHandlers.ofString());
  }

  private static HttpRequest request(PagePort port, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port() + path)).build();
  }
}
