package io.rialto.metrics;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rialto.chaos.fuzz.FuzzTarget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The bytes of one connection to the health port, in two reads. They pass the port's own pipeline
 * on the calling thread, without a socket. A connection gets at most one page and one response, and
 * is closed when it has its response or its time is up.
 */
public final class HealthPortTarget implements FuzzTarget {
  private static final Pattern RESPONSE = Pattern.compile("HTTP/1\\.1 (200|400|404) ");

  private final PagePort port;
  private int pagesAsked;

  public HealthPortTarget() throws IOException {
    port =
        new PagePort(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Map.of("/live", this::live));
  }

  private CompletableFuture<Page> live() {
    pagesAsked++;
    return CompletableFuture.completedFuture(Page.verdict("live", List.of()));
  }

  @Override
  public List<byte[]> seeds() {
    return List.of(
        "GET /live HTTP/1.1\r\nHost: localhost\r\nAccept: */*\r\n\r\n".getBytes(ISO_8859_1),
        "GET /live HTTP/1.1\r\n\r\n".repeat(4).getBytes(ISO_8859_1),
        "HEAD /live?a=b HTTP/1.0\r\n\r\n".getBytes(ISO_8859_1),
        "PUT /live HTTP/1.1\r\nContent-Length: 2\r\n\r\nab".getBytes(ISO_8859_1),
        "POST /live HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1;a=b\r\nc\r\n0\r\nD: e\r\n\r\n"
            .getBytes(ISO_8859_1));
  }

  @Override
  public boolean accepts(byte[] input) {
    pagesAsked = 0;
    EmbeddedChannel connection = new EmbeddedChannel(port.new Connected());
    int half = input.length / 2;
    connection.writeInbound(Unpooled.wrappedBuffer(input, 0, half));
    if (connection.isOpen()) {
      connection.writeInbound(Unpooled.wrappedBuffer(input, half, input.length - half));
    }
    boolean isWaiting = connection.isOpen();
    String sent = sent(connection);
    connection.advanceTimeBy(PagePort.CALL_MILLIS_MAX, TimeUnit.MILLISECONDS);
    connection.runPendingTasks();
    assertFalse(connection.isOpen());
    connection.finishAndReleaseAll();

    assertEquals(isWaiting ? 0 : 1, RESPONSE.matcher(sent).results().count(), sent);
    assertTrue(pagesAsked <= 1, "more than one page for one connection");
    return sent.startsWith("HTTP/1.1 200 ");
  }

  private static String sent(EmbeddedChannel connection) {
    StringBuilder sent = new StringBuilder();
    while (!connection.outboundMessages().isEmpty()) {
      ByteBuf bytes = connection.readOutbound();
      sent.append(bytes.toString(ISO_8859_1));
      bytes.release();
    }
    return sent.toString();
  }

  @Override
  public void close() {
    port.close();
  }
}
