package io.rialto.quoteproxy.http;

import io.rialto.quoteproxy.Bounds;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * An HTTP price source, and how much it may be asked.
 *
 * @param perMinute requests in any 60 seconds; 0 for no limit
 * @param perDay requests in a UTC day; 0 for no limit
 * @param ageMax a price that is older by the source's own time is rejected
 * @param tls empty to trust the JDK's certificate authorities
 */
public record HttpOptions(
    HttpApi api,
    ApiKey key,
    int perMinute,
    int perDay,
    Optional<Duration> ageMax,
    Optional<SSLContext> tls) {

  /** Refuses what cannot work, with a message for the person at the command line. */
  public HttpOptions {
    Bounds.require("--prices-per-minute", perMinute, 0, Integer.MAX_VALUE);
    Bounds.require("--prices-per-day", perDay, 0, Integer.MAX_VALUE);
    if (ageMax.isPresent() && api.time().isEmpty()) {
      throw new IllegalArgumentException("--prices-max-age needs --prices-time-pointer");
    }
  }
}
