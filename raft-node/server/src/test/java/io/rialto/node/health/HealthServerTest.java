package io.rialto.node.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.metrics.Metrics;
import io.rialto.metrics.PagePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whoever calls, and however badly: a supervisor gets its answer. */
class HealthServerTest {
  private static final String HALF = "GET /live HTTP/1.1\r\nHost: ";
  private static final String WHOLE = HALF + "node\r\n\r\n";

  private final List<Socket> sockets = new ArrayList<>();
  private HealthServer server;

  @BeforeEach
  void start() throws IOException {
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = new HealthServer(anyPort, () -> new Health(List.of(), List.of()), new Metrics());
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    server.close();
  }

  @Test
  void halfSentRequestsKeepNobodyWaitingHoweverManyThereAre() throws IOException {
    for (int i = 0; i <= PagePort.CONNECTIONS_MAX; i++) {
      send(HALF);
    }

    assertThat(answer(send(WHOLE))).startsWith("HTTP/1.1 200").endsWith("\"reasons\":[]}\n");

    assertThat(isCutOff(sockets.get(0))).isTrue();
  }

  @Test
  void aRequestThatDoesNotArriveIsGivenUpInTime() throws IOException {
    long startNanos = System.nanoTime();
    Socket late = send(HALF);

    assertThat(isCutOff(late)).isTrue();

    assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
        .isGreaterThan(Duration.ofMillis(PagePort.CALL_MILLIS_MAX / 2));
  }

  @Test
  void otherRequestsAreRefused() throws IOException {
    assertThat(answer(send("GET / HTTP/1.1\r\n\r\n"))).startsWith("HTTP/1.1 404");
    assertThat(answer(send("GET /live HTTP/1.1\r\nno header\r\n\r\n"))).startsWith("HTTP/1.1 400");
  }

  @Test
  void onlyTheFirstOfPipelinedRequestsIsServed() throws IOException {
    AtomicInteger asked = new AtomicInteger();
    server.close();
    server =
        new HealthServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            () -> {
              asked.incrementAndGet();
              return new Health(List.of(), List.of());
            },
            new Metrics());

    assertThat(answer(send(WHOLE.repeat(3)))).containsOnlyOnce("HTTP/1.1 200");
    // The port has one thread: this is answered after all of the above.
    assertThat(answer(send(WHOLE))).startsWith("HTTP/1.1 200");

    assertThat(asked).hasValue(2);
  }

  @Test
  void anOpenConnectionSurvivesAChangeOfSources() throws IOException {
    Socket early = send("GET /ready HTTP/1.1\r\nHost: ");

    server.answerFrom(() -> new Health(List.of(), List.of("no leader")), new Metrics());
    early.getOutputStream().write("node\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

    assertThat(answer(early)).startsWith("HTTP/1.1 503").contains("no leader");
    assertThat(answer(send(WHOLE))).startsWith("HTTP/1.1 200");
  }

  @Test
  void anAddressThatIsTakenIsAnError() {
    InetSocketAddress taken =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
    assertThatThrownBy(() -> new HealthServer(taken, () -> null, new Metrics()).close())
        .isInstanceOf(IOException.class)
        .hasMessageContaining(String.valueOf(server.port()));
  }

  private Socket send(String request) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
    sockets.add(socket);
    socket.setSoTimeout(60_000);
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  private static String answer(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
  }

  private static boolean isCutOff(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() == -1;
    } catch (SocketException reset) {
      return true;
    }
  }
}
