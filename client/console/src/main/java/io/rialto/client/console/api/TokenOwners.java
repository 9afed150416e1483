package io.rialto.client.console.api;

import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.ops.LruMap;
import io.rialto.client.sdk.GatewayClient;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Whose tokens were seen lately, so that concurrency limits count by user. It grants nothing: nodes
 * judge every request. Thread-safe.
 */
final class TokenOwners {
  private final GatewayClient cluster;

  /** Empty while a node is asked, and for a token that is nobody's. Guarded by this. */
  private final Map<String, String> owners = new LruMap<>(ConsoleLimits.API_TOKENS_KEPT);

  TokenOwners(GatewayClient cluster) {
    this.cluster = cluster;
  }

  synchronized String of(String token) {
    return owners.getOrDefault(token, "");
  }

  /** For a token with which a request has succeeded, so that guessed ones take no room. */
  void learn(String token) {
    if (!token.isEmpty() && isNew(token)) {
      CompletableFuture<?> unused = cluster.userOf(token).thenAccept(user -> put(token, user));
    }
  }

  private synchronized boolean isNew(String token) {
    return owners.putIfAbsent(token, "") == null;
  }

  private synchronized void put(String token, String user) {
    owners.replace(token, user);
  }

  synchronized void forget(String token) {
    owners.remove(token);
  }
}
