package io.rialto.metrics;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a caller gets over HTTP.
 *
 * @param status the HTTP status code
 */
public record Page(int status, String contentType, String text) {

  /**
   * Whether something holds, for supervisors: 200 or 503, and {@code {"ready":false,"reasons":["no
   * leader is known"]}}.
   *
   * @param name of what may hold, as {@code ready}
   * @param against the reasons why it does not; empty if it does
   */
  public static Page verdict(String name, List<String> against) {
    Function<String, String> quoted =
        reason -> '"' + reason.replaceAll("[\\p{Cntrl}\\\\\"]", " ") + '"';
    String json =
        "{\""
            + name
            + "\":"
            + against.isEmpty()
            + ",\"reasons\":["
            + against.stream().map(quoted).collect(Collectors.joining(","))
            + "]}\n";
    return new Page(against.isEmpty() ? 200 : 503, "application/json", json);
  }
}
