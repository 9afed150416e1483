package io.rialto.client.console.web;

import io.rialto.client.console.ops.ConsoleOptions;
import io.rialto.client.console.ops.Refusals;
import io.rialto.client.console.ops.Refusals.Reason;
import io.rialto.client.console.ops.ReverseProxy;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Lets in pages of this console, and of the cluster's others: those go on here when theirs is gone.
 * Pages of {@code --api-origins} reach the HTTP API only, which ignores cookies. It also wants one
 * of the {@link AllowedHosts} in the request.
 */
public final class OriginGuard extends Handler.Wrapper {

  private static final Set<String> METHODS =
      Set.of(
          HttpMethod.GET.asString(),
          HttpMethod.POST.asString(),
          HttpMethod.PUT.asString(),
          HttpMethod.OPTIONS.asString());

  private static final Set<String> API_METHODS = Set.of("DELETE", "PATCH");
  private static final String API_HEADERS =
      "authorization, content-type, idempotency-key, last-event-id, rialto-sent-millis";
  private static final int PREFLIGHT_SECONDS = 600;

  private final ConsoleOptions options;
  private final AllowedHosts hosts;
  private final Refusals refusals;
  private final List<String> otherOrigins;
  private final String policy;

  public OriginGuard(ConsoleOptions options, Refusals refusals, Handler inside) {
    super(inside);
    this.options = options;
    this.refusals = refusals;
    hosts = new AllowedHosts(options);
    otherOrigins = options.others().stream().map(ReverseProxy::origin).toList();
    String others =
        otherOrigins.stream()
            .map(other -> " " + other + " " + other.replaceFirst("http", "ws"))
            .collect(Collectors.joining());
    policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'"
            + others
            + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    String host = request.getHeaders().get(HttpHeader.HOST);
    String origin = request.getHeaders().get(HttpHeader.ORIGIN);
    if (host == null || !hosts.contains(host)) {
      refusals.add(Reason.HOST);
      return PlainText.refuse(
          HttpStatus.MISDIRECTED_REQUEST_421,
          "not by this name: see --allowed-hosts",
          response,
          callback);
    }
    boolean isOwn =
        origin == null || origin.equals(options.scheme() + "://" + host) || isPublic(origin);
    boolean isOfApi = JsonAnswer.isExpectedBy(request);
    if (!isOwn
        && !otherOrigins.contains(origin)
        && !(isOfApi && options.http().apiOrigins().contains(origin))) {
      refusals.add(Reason.ORIGIN);
      return PlainText.refuse(
          HttpStatus.FORBIDDEN_403, "not from another site", response, callback);
    }
    if (!METHODS.contains(request.getMethod())
        && !(isOfApi && API_METHODS.contains(request.getMethod()))) {
      refusals.add(Reason.METHOD);
      return PlainText.refuse(
          HttpStatus.METHOD_NOT_ALLOWED_405, "not in this way", response, callback);
    }
    HttpFields.Mutable headers = response.getHeaders();
    headers
        .put("Content-Security-Policy", policy)
        .put("X-Content-Type-Options", "nosniff")
        .put("Referrer-Policy", "no-referrer");
    if (!isOwn) {
      allow(origin, isOfApi, headers);
    }
    if (HttpMethod.OPTIONS.is(request.getMethod())) {
      response.setStatus(HttpStatus.NO_CONTENT_204);
      callback.succeeded();
      return true;
    }
    RemoteAddress.resolve(request, options.proxy());
    return super.handle(request, response, callback);
  }

  private void allow(String origin, boolean isOfApi, HttpFields.Mutable headers) {
    headers
        .put("Access-Control-Allow-Origin", origin)
        .put("Access-Control-Allow-Headers", isOfApi ? API_HEADERS : "content-type")
        .put("Vary", "Origin");
    if (otherOrigins.contains(origin)) {
      headers.put("Access-Control-Allow-Credentials", "true");
    }
    if (isOfApi) {
      headers
          .put("Access-Control-Allow-Methods", "GET, POST, DELETE, PATCH")
          .put("Access-Control-Expose-Headers", "retry-after")
          .put("Access-Control-Max-Age", PREFLIGHT_SECONDS);
    }
  }

  private boolean isPublic(String origin) {
    return options.proxy().isUsed()
        && origin.equals(ReverseProxy.origin(options.proxy().publicUrl()));
  }
}
