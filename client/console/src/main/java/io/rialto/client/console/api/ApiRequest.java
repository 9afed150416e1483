package io.rialto.client.console.api;

import com.google.protobuf.ByteString;
import io.rialto.client.console.ops.ConsoleLimits;
import io.rialto.client.console.web.ClientProbe;
import io.rialto.client.console.web.JsonAnswer;
import io.rialto.client.console.web.MissingToken;
import io.rialto.client.console.web.RemoteAddress;
import io.rialto.client.sdk.GatewayClient;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.RequestIds;
import io.rialto.proto.trading.Consistency;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Fields;

/**
 * A request whose body has been read. What is malformed throws {@link IllegalArgumentException}
 * with words for the caller.
 */
record ApiRequest(Request http, ByteString body, long arrivedNanos) {
  private static final String KEY = "Idempotency-Key";
  private static final String SENT = "Rialto-Sent-Millis";
  private static final Pattern BEARER = Pattern.compile("(?i:Bearer) +([!-~]{1,512})");
  private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,17}");

  ApiRequest(Request http, ByteString body) {
    this(http, body, System.nanoTime());
  }

  /** For the next call to the nodes. All calls of a request share one deadline. */
  GatewayClient via(GatewayClient cluster) {
    return cluster.relay(
        Duration.ofMillis(Math.max(1, millisLeft())), () -> ClientProbe.hasLeft(http));
  }

  /** Whether it is overdue and its client has hung up. Only before its answer has begun. */
  boolean isAbandoned() {
    return millisLeft() < 0 && ClientProbe.hasLeft(http);
  }

  long millisLeft() {
    return ConsoleLimits.CALL_MILLIS_MAX
        - Duration.ofNanos(System.nanoTime() - arrivedNanos).toMillis();
  }

  /** The bearer token; empty without a well-formed one. Cookies do not count. */
  static String token(Request http) {
    String header = http.getHeaders().get(HttpHeader.AUTHORIZATION);
    Matcher bearer = BEARER.matcher(header == null ? "" : header);
    return bearer.matches() ? bearer.group(1) : MissingToken.of(http);
  }

  String token() {
    return token(http);
  }

  String address() {
    return RemoteAddress.of(http);
  }

  /** The query's parameters. Another name than these is a mistake that must not go unnoticed. */
  Map<String, String> parameters(String... names) {
    Map<String, String> given = new HashMap<>();
    for (Fields.Field field : Request.extractQueryParameters(http)) {
      if (!List.of(names).contains(field.getName()) || field.hasMultipleValues()) {
        throw new IllegalArgumentException(
            "the parameter "
                + field.getName()
                + " is unknown or repeated; there are "
                + List.of(names));
      }
      given.put(field.getName(), field.getValue());
    }
    return given;
  }

  static String user(Map<String, String> parameters) {
    String user = parameters.getOrDefault("user", "");
    CommandShape.checkUser(user)
        .ifPresent(
            fault -> {
              throw new IllegalArgumentException(fault);
            });
    return user;
  }

  static Consistency consistency(Map<String, String> parameters) {
    return switch (parameters.getOrDefault("consistency", "strict")) {
      case "strict" -> Consistency.STRICT;
      case "stale" -> Consistency.STALE;
      default -> throw new IllegalArgumentException("consistency must be strict or stale");
    };
  }

  static boolean flag(Map<String, String> parameters, String name) {
    return switch (parameters.getOrDefault(name, "false")) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException(name + " must be true or false");
    };
  }

  static long number(String name, String text) {
    if (!NUMBER.matcher(text).matches()) {
      throw new IllegalArgumentException(
          name + " must be a whole number from 1, with at most 18 digits");
    }
    return Long.parseLong(text);
  }

  String idempotencyKey() {
    List<String> keys = http.getHeaders().getValuesList(KEY);
    if (keys.size() != 1 || !RequestIds.isKey(keys.get(0))) {
      throw new IllegalArgumentException(
          "a command needs one " + KEY + " header of 1 to 255 ASCII characters, such as a UUID");
    }
    return keys.get(0);
  }

  String requestId(String account) {
    return RequestIds.ofKey(account, idempotencyKey());
  }

  /** As {@link #requestId}, where the key is optional. */
  Optional<String> requestIdIfKeyed() {
    return http.getHeaders().contains(KEY) ? Optional.of(requestId("")) : Optional.empty();
  }

  /** Nodes know only the key's hash, so this puts the key into their message. */
  JsonAnswer namingKey(JsonAnswer answer) {
    String message = answer.body().path("message").asString("");
    requestIdIfKeyed()
        .map(id -> "request id " + id)
        .filter(message::contains)
        .ifPresent(
            id -> answer.body().put("message", message.replace(id, KEY + " " + idempotencyKey())));
    return answer;
  }

  /** Why it must not be sent on, if it {@link #isLate}. */
  Optional<String> lateness() {
    long nowMillis = System.currentTimeMillis();
    return isLate(nowMillis)
        ? Optional.of(SENT + " is too far from this gateway's clock, " + nowMillis)
        : Optional.empty();
  }

  /** Whether it was held up so long that its key may have expired; false if it does not say. */
  boolean isLate(long nowMillis) {
    String sent = http.getHeaders().get(SENT);
    return sent != null
        && Math.abs(nowMillis - number(SENT, sent)) > ConsoleLimits.API_DELAY_MILLIS_MAX;
  }
}
