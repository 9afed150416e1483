package io.rialto.client.console.api;

import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.sdk.GatewayClient;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/**
 * What a gateway's event streams share. Each keeps a call to a node open, and a node takes only so
 * many on a connection, so they have connections of their own and leave that of the commands alone.
 * Thread-safe.
 */
final class EventStreams implements AutoCloseable {
  private final Supplier<GatewayClient> connect;
  private final PageBudget budget = new PageBudget(ConsoleLimits.STREAM_FETCHED_EVENTS_MAX);

  /** How many streams use each. The route policy bounds their sum. Guarded by this. */
  private final Map<GatewayClient, Integer> clients = new LinkedHashMap<>();

  EventStreams(Supplier<GatewayClient> connect) {
    this.connect = connect;
  }

  static boolean isWantedBy(Request request) {
    return HttpMethod.GET.is(request.getMethod())
        && request.getHeaders().getQualityCSV(HttpHeader.ACCEPT).stream()
            .map(type -> HttpField.stripParameters(type).toLowerCase(Locale.ROOT))
            .takeWhile(type -> !type.equals("application/json"))
            .anyMatch(EventStream.TYPE::equals);
  }

  /** Completes when the stream ends. If it never began, the answer is still to be written. */
  CompletableFuture<JsonAnswer> serve(
      ApiRequest request, Response response, BooleanSupplier isDraining) {
    Map<String, String> given = request.parameters("user", "after", "limit");
    // A browser reconnects to the same address, so the header is the later position.
    String resumed = request.http().getHeaders().get("Last-Event-ID");
    String after =
        resumed == null || resumed.isEmpty() ? ResourceOperations.filter(given, "after") : resumed;
    GatewayClient client = enter();
    Request.addCompletionListener(request.http(), failure -> leave(client));
    TypedCalls calls = new TypedCalls(client, request);
    return calls.withUserOrAll(
        given.get("user"),
        user -> new EventStream(this, calls, response, isDraining).follow(user, after));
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

  /** The least time between a stream's polls: one commit can wake all streams. */
  long pollIntervalMillis() {
    return count() * 1_000L / ConsoleLimits.STREAM_POLLS_PER_SECOND_MAX;
  }

  PageBudget budget() {
    return budget;
  }

  @Override
  public synchronized void close() {
    clients.keySet().forEach(GatewayClient::close);
  }
}
