package io.rialto.client.console.ops;

import java.util.List;
import java.util.regex.Pattern;

/**
 * What other web applications and load balancers need of a console. A malformed value throws {@link
 * IllegalArgumentException}.
 *
 * @param apiOrigins the origins whose pages may call the HTTP API (CORS)
 * @param idleSeconds how long a connection stays open between requests
 */
public record HttpOptions(List<String> apiOrigins, int idleSeconds) {
  private static final Pattern ORIGIN =
      Pattern.compile("(?i)https?://([a-z0-9.-]+|\\[[0-9a-f:]+])(:[0-9]{1,5})?/?");

  public static final HttpOptions DEFAULT = new HttpOptions(List.of(), ConsoleLimits.IDLE_SECONDS);

  public HttpOptions {
    if (idleSeconds < 1) {
      throw new IllegalArgumentException("--idle-seconds must be 1 or more");
    }
    apiOrigins = apiOrigins.stream().map(HttpOptions::origin).toList();
  }

  private static String origin(String text) {
    if (!ORIGIN.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "--api-origins: '" + text + "' is not http[s]://HOST[:PORT]");
    }
    return ReverseProxy.origin(text);
  }
}
