package io.rialto.client.console.api;

import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.sdk.GatewayClient;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/** What a gateway's event streams share. Thread-safe. */
final class EventStreams implements AutoCloseable {
  private final GatewayClient client;
  private final AtomicInteger count = new AtomicInteger();
  private final PageBudget budget = new PageBudget(ConsoleLimits.STREAM_FETCHED_EVENTS_MAX);

  EventStreams(GatewayClient client) {
    this.client = client;
  }

  /** Completes when the stream ends. If it never began, the answer is still to be written. */
  CompletableFuture<JsonAnswer> serve(
      ApiRequest request, Response response, BooleanSupplier isDraining) {
    Map<String, String> given = request.parameters("user", "after", "limit");
    // A browser reconnects to the same address, so the header is the later position.
    String resumed = request.http().getHeaders().get("Last-Event-ID");
    String after =
        resumed == null || resumed.isEmpty() ? ResourceOperations.filter(given, "after") : resumed;
    count.incrementAndGet();
    Request.addCompletionListener(request.http(), failure -> count.decrementAndGet());
    TypedCalls calls = new TypedCalls(client, request);
    return calls.withUserOrAll(
        given.get("user"),
        user -> new EventStream(this, calls, response, isDraining).follow(user, after));
  }

  /** Also for downloads, which must not end for lack of memory once they have begun. */
  GatewayClient client() {
    return client;
  }

  int count() {
    return count.get();
  }

  /** The least time between a stream's polls: one commit can wake all streams. */
  long pollIntervalMillis() {
    return count() * 1_000L / ConsoleLimits.STREAM_POLLS_PER_SECOND_MAX;
  }

  PageBudget budget() {
    return budget;
  }

  @Override
  public void close() {
    client.close();
  }
}
