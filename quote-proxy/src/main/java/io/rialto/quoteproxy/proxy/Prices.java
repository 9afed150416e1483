package io.rialto.quoteproxy.proxy;

import io.rialto.quoteproxy.http.HttpOptions;
import java.util.Optional;

/**
 * Which kind of source a proxy asks.
 *
 * @param http empty for a server that speaks the legacy protocol
 * @param isSimulator whether that server is known to be the simulator, which prices long symbols
 */
public record Prices(Optional<HttpOptions> http, boolean isSimulator) {
  public static final Prices LEGACY = new Prices(Optional.empty(), false);
  public static final Prices SIMULATOR = new Prices(Optional.empty(), true);

  /** From a provider's HTTP API. */
  public static Prices of(HttpOptions http) {
    return new Prices(Optional.of(http), false);
  }

  /** As the proxy's status names it. */
  String name() {
    return http.map(options -> options.api().provider().word())
        .orElse(isSimulator ? "simulated" : "quote-server");
  }
}
