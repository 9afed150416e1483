package io.rialto.client.console.web;

import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * What a standard {@code EventSource} needs. It reconnects when a stream ends, but gives up at any
 * status other than 200. So a stream that cannot begin for now is answered with one that says why
 * and ends. It has no id, so the client keeps its position, and nothing but the refusal's message.
 */
public final class EventSources {
  private static final String TYPE = "text/event-stream";
  private static final String PATH = JsonAnswer.API + "v1/events";

  private static final Set<Integer> TRANSIENT =
      Set.of(
          HttpStatus.TOO_MANY_REQUESTS_429,
          HttpStatus.SERVICE_UNAVAILABLE_503,
          HttpStatus.GATEWAY_TIMEOUT_504);

  /** Paces the programs that reconnect as soon as a stream ends. */
  private static final Duration REFUSAL_LIFE = Duration.ofSeconds(1);

  private EventSources() {}

  public static boolean wantsStream(Request request) {
    return HttpMethod.GET.is(request.getMethod())
        && PATH.equals(request.getHttpURI().getCanonicalPath())
        && request.getHeaders().getQualityCSV(HttpHeader.ACCEPT).stream()
            .map(type -> HttpField.stripParameters(type).toLowerCase(Locale.ROOT))
            .takeWhile(type -> !type.equals("application/json"))
            .anyMatch(TYPE::equals);
  }

  /** Sets a stream's status and headers. */
  public static void begin(Response response) {
    response.setStatus(HttpStatus.OK_200);
    response
        .getHeaders()
        .put(HttpHeader.CONTENT_TYPE, TYPE)
        .put(HttpHeader.CACHE_CONTROL, "no-store")
        .put("X-Accel-Buffering", "no");
  }

  /** A comment line. The message is quoted as JSON, so it cannot begin another line. */
  public static String waiting(JsonAnswer failure) {
    return ": waiting: " + failure.body().get("message") + "\n";
  }

  static boolean shouldReconnect(JsonAnswer answer, Request request) {
    return TRANSIENT.contains(answer.status()) && wantsStream(request) && isEventSource(request);
  }

  /**
   * The standard gives its requests the cache mode "no-store", which sends this header. Other
   * programs need the status: it tells them to wait, or to try another gateway.
   */
  private static boolean isEventSource(Request request) {
    return request.getHeaders().contains(HttpHeader.CACHE_CONTROL, "no-cache");
  }

  static void askToReconnect(JsonAnswer failure, Response response, Callback callback) {
    begin(response);
    response.getHeaders().put(HttpHeader.RETRY_AFTER, failure.retryAfterSeconds());
    // No blank line follows: by the standard, it would set the last id to this stream's empty one.
    String text = waiting(failure) + "retry: " + failure.retryAfterSeconds() * 1_000 + "\n";
    Content.Sink.write(
        response, false, text, Callback.from(() -> endLater(response, callback), callback::failed));
  }

  private static void endLater(Response response, Callback callback) {
    response
        .getRequest()
        .getComponents()
        .getScheduler()
        .schedule(callback::succeeded, REFUSAL_LIFE);
  }
}
