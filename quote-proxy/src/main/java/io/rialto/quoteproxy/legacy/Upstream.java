package io.rialto.quoteproxy.legacy;

import io.rialto.proto.quotes.HttpSourceStatus;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

/** Where a proxy's prices come from: the legacy server, the simulator or an HTTP API. */
public interface Upstream extends PriceSource, Closeable {

  /**
   * A server that speaks the legacy protocol.
   *
   * @param pricesLongSymbols whether it is known to, as the simulator does
   * @param timer stays the caller's to close
   */
  static Upstream legacy(
      SourceOptions options, boolean pricesLongSymbols, ScheduledExecutorService timer)
      throws IOException {
    return new LegacyUpstream(
        new LegacySource(options.endpoint(), options.hitMillis(), timer), pricesLongSymbols);
  }

  /**
   * Lets a request go on to {@code hits}, which count it and pass it to this source, or refuses it
   * without one.
   */
  default CompletableFuture<LegacyQuote> admit(
      LegacyRequest request, Demand.Want want, PriceSource hits) {
    return hits.hit(request);
  }

  /**
   * The state of a source that is used within a budget; empty for one that charges per request. The
   * former gets one request per price, and a pause after each failure.
   */
  default Optional<HttpSourceStatus> metered() {
    return Optional.empty();
  }
}
