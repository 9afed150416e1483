package io.rialto.client.console.api;

import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.web.ClientProbe;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.client.sdk.TypedQuery;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.server.Request;

/**
 * Queries that wait for a change, without a thread. When the caller has left or the gateway drains,
 * a wait ends with its current long poll.
 */
record QueryWaits(GatewayClient client, BooleanSupplier isDraining) {

  /** Reads the parameter {@code wait}; throws {@link IllegalArgumentException}. */
  static Duration parse(String millis) {
    if (!millis.matches("[0-9]{1,9}")
        || Integer.parseInt(millis) > ConsoleLimits.API_WAIT_MILLIS_MAX) {
      throw new IllegalArgumentException(
          "wait must be a number of milliseconds from 0 to " + ConsoleLimits.API_WAIT_MILLIS_MAX);
    }
    return Duration.ofMillis(Integer.parseInt(millis));
  }

  CompletableFuture<QueryReply> query(
      Request http, TypedQuery query, Consistency consistency, Duration wait) {
    // The silence is not the client's. A stalled write still times out.
    http.addIdleTimeoutListener(timeout -> false);
    return client
        .relay(
            Duration.ofMillis(ConsoleLimits.CALL_MILLIS_MAX),
            () -> isDraining.getAsBoolean() || ClientProbe.hasLeft(http))
        .query(ApiRequest.token(http), query, consistency, wait);
  }
}
