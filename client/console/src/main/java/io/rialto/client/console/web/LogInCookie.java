package io.rialto.client.console.web;

import io.rialto.proto.shape.SecretText;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/**
 * The log-in that a browser keeps for a cluster, where no script can read it. All ports of a host
 * share cookies, so the cluster's id is in the name. Thread-safe.
 */
public final class LogInCookie {

  /** After a login, the node that granted it tells its status within a beat or two. */
  private static final long NAME_WAIT_SECONDS_MAX = 5;

  private final Supplier<String> clusterId;
  private final boolean isSecure;
  private final CompletableFuture<Void> named = new CompletableFuture<>();

  /**
   * @param clusterId as the nodes call it; empty while none has answered
   * @param isSecure whether pages come by TLS
   */
  public LogInCookie(Supplier<String> clusterId, boolean isSecure) {
    this.clusterId = clusterId;
    this.isSecure = isSecure;
  }

  /** Says that a node has told its status, and with it the cluster's id. */
  public void nameIsKnown() {
    named.complete(null);
  }

  /** A token that is put before this completes would not be found once the id is known. */
  CompletableFuture<Void> whenNamed() {
    return named.copy().completeOnTimeout(null, NAME_WAIT_SECONDS_MAX, TimeUnit.SECONDS);
  }

  private String name() {
    return (isSecure ? "__Host-" : "")
        + "rialto-"
        + clusterId.get().replaceAll("[^A-Za-z0-9._-]", "_");
  }

  /**
   * The token of a request; a {@link MissingToken} if it has none. In a console's first second any
   * cluster's counts: nodes refuse what is not theirs.
   */
  public String token(Request request) {
    String name = name();
    boolean isKnown = !clusterId.get().isEmpty();
    return Request.getCookies(request).stream()
        .filter(
            cookie -> isKnown ? cookie.getName().equals(name) : cookie.getName().startsWith(name))
        .map(HttpCookie::getValue)
        .findFirst()
        .map(SecretText::forwardedToken)
        .filter(token -> !token.isEmpty())
        .orElseGet(() -> MissingToken.of(request));
  }

  /**
   * Has the browser keep a token, or forget it.
   *
   * @param token empty to forget it
   * @param seconds for how long; below 0 until the browser ends
   */
  void put(Response response, String token, long seconds) {
    Response.addCookie(
        response,
        HttpCookie.build(name(), token)
            .path("/")
            .httpOnly(true)
            .secure(isSecure)
            .sameSite(HttpCookie.SameSite.STRICT)
            .maxAge(token.isEmpty() ? 0 : seconds)
            .build());
  }
}
