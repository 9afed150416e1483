package io.rialto.admin.helper;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rialto.client.cli.Reason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Takes orders on loopback: a line of JSON with the secret in it, answered by another line. Whoever
 * does not know the secret learns nothing.
 */
final class HelperPort implements AutoCloseable {

  private static final int SECRET_BYTES = 32;
  private static final int LINE_BYTES_MAX = 16_384;
  private static final int READ_MILLIS_MAX = 2_000;
  private static final int WAITING_MAX = 16;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Does what is ordered. */
  @FunctionalInterface
  interface Orders {
    JsonNode carryOut(JsonNode order) throws IOException, InterruptedException;
  }

  private final ServerSocket socket;
  private final String secret;
  private final Orders orders;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  HelperPort(Orders orders) throws IOException {
    this.orders = orders;
    byte[] random = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(random);
    secret = HexFormat.of().formatHex(random);
    socket = new ServerSocket(0, WAITING_MAX, InetAddress.getLoopbackAddress());
  }

  int port() {
    return socket.getLocalPort();
  }

  String secret() {
    return secret;
  }

  /** Serves until it is closed. */
  void serve() throws IOException {
    while (!socket.isClosed()) {
      Socket caller;
      try {
        caller = socket.accept();
      } catch (IOException failure) {
        if (socket.isClosed()) {
          return;
        }
        throw failure;
      }
      threads.execute(() -> answer(caller));
    }
  }

  private void answer(Socket caller) {
    try (caller) {
      caller.setSoTimeout(READ_MILLIS_MAX);
      JsonNode order = JSON.readTree(line(caller.getInputStream()));
      if (!isKnown(order.path("secret").asText())) {
        return;
      }
      byte[] answer = (carryOut(order) + "\n").getBytes(StandardCharsets.UTF_8);
      caller.getOutputStream().write(answer);
    } catch (JacksonException noOrder) {
      System.err.println("helper: what came was no order");
    } catch (IOException gone) {
      System.err.println("helper: a caller is gone: " + Reason.of(gone));
    }
  }

  private static byte[] line(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
      if (line.size() == LINE_BYTES_MAX) {
        throw new IOException("an order is too long");
      }
      line.write(next);
    }
    return line.toByteArray();
  }

  private boolean isKnown(String shown) {
    return MessageDigest.isEqual(
        shown.getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8));
  }

  private JsonNode carryOut(JsonNode order) {
    ObjectNode fault = JsonNodeFactory.instance.objectNode();
    try {
      return orders.carryOut(order);
    } catch (IOException | IllegalArgumentException failure) {
      return fault.put("fault", failure.getMessage());
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
      return fault.put("fault", "the helper ends");
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
    threads.shutdownNow();
  }
}
