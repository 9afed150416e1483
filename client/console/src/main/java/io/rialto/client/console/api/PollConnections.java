package io.rialto.client.console.api;

import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.sdk.GatewayClient;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Request;

/**
 * Connections for requests that make long polls. Each keeps a call to a node open, and a node takes
 * only so many on a connection, so they leave that of the commands alone. Thread-safe.
 */
final class PollConnections implements AutoCloseable {
  private final Supplier<GatewayClient> connect;

  /** How many requests use each. The route policy bounds their sum. Guarded by this. */
  private final Map<GatewayClient, Integer> clients = new LinkedHashMap<>();

  PollConnections(Supplier<GatewayClient> connect) {
    this.connect = connect;
  }

  /** One with room for a call, which is the request's until its response has ended. */
  GatewayClient reserve(Request request) {
    GatewayClient client = enter();
    Request.addCompletionListener(request, failure -> leave(client));
    return client;
  }

  private synchronized GatewayClient enter() {
    GatewayClient client =
        clients.keySet().stream()
            .filter(open -> clients.get(open) < ConsoleLimits.STREAMS_PER_CONNECTION_MAX)
            .findFirst()
            .orElseGet(connect);
    clients.merge(client, 1, Integer::sum);
    return client;
  }

  private synchronized void leave(GatewayClient client) {
    clients.merge(client, -1, Integer::sum);
  }

  synchronized int count() {
    return clients.values().stream().mapToInt(Integer::intValue).sum();
  }

  @Override
  public synchronized void close() {
    clients.keySet().forEach(GatewayClient::close);
  }
}
