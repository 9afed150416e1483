package io.rialto.chaos.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real HAProxy with the shipped configuration, in front of two plain HTTP servers. */
class BalancerTest {
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<HttpServer> servers = new ArrayList<>();
  private final List<Integer> receivers = new CopyOnWriteArrayList<>();
  private Processes processes;
  private Balancer balancer;
  private String url;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    processes = new Processes(folder);
    balancer = new Balancer(2, processes);
    for (int slot : List.of(0, 1)) {
      serve(balancer.healthPort(slot), exchange -> exchange.sendResponseHeaders(204, -1));
      serve(
          balancer.port(slot),
          exchange -> {
            receivers.add(slot);
            if (!exchange.getRequestURI().getPath().endsWith("crash")) {
              exchange.getResponseHeaders().set("Connection", "close");
              exchange.sendResponseHeaders(204, -1);
            }
            exchange.close();
          });
    }
    url =
        balancer.start(
            Installed.orSkip("haproxy", "haproxy"),
            Path.of("../../distribution/scale/haproxy.cfg"),
            folder);
    await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> slotsInUse().size() == 2);
  }

  private void serve(int port, HttpHandler handler) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    server.createContext("/", handler);
    server.start();
    servers.add(server);
  }

  @AfterEach
  void stop() {
    processes.close();
    servers.forEach(server -> server.stop(0));
  }

  private int post(String path) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + path))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  private Set<Integer> slotsInUse() throws Exception {
    receivers.clear();
    for (int request = 0; request < 10; request++) {
      assertThat(post("/api/commands")).isEqualTo(204);
    }
    return Set.copyOf(receivers);
  }

  @Test
  void aDrainedSlotGetsNoRequestsUntilItIsReadyAgain() throws Exception {
    balancer.setDrained(0, true);
    assertThat(slotsInUse()).containsOnly(1);
    balancer.setDrained(0, false);
    balancer.setDrained(1, true);
    assertThat(slotsInUse()).containsOnly(0);
    assertThatThrownBy(() -> balancer.setDrained(2, true)).hasMessageContaining("No such server");
  }

  @Test
  void aDnsAnswerHasRoomForAnAddressInEverySlot() throws IOException {
    String shipped = Files.readString(Path.of("../../distribution/scale/haproxy.cfg"));
    int slots = Integer.parseInt(shipped.replaceFirst("(?s).*server-template \\w+ (\\d+).*", "$1"));
    int bytes =
        Integer.parseInt(shipped.replaceFirst("(?s).*accepted_payload_size (\\d+).*", "$1"));

    // An IPv6 record with an uncompressed name takes 35 bytes; header and question about 40.
    assertThat(bytes).isGreaterThanOrEqualTo(40 + 35 * slots);
  }

  @Test
  void aCommandThatAGatewayReceivedIsNotResent() throws Exception {
    receivers.clear();
    // On a connection that has been used, HAProxy closes it instead of answering 502.
    assertThatThrownBy(() -> post("/api/crash")).isInstanceOf(IOException.class);
    assertThat(receivers).hasSize(1);
  }
}
