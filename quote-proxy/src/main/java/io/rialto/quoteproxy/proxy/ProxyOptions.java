package io.rialto.quoteproxy.proxy;

import io.rialto.quoteproxy.Endpoint;
import io.rialto.quoteproxy.Limits;
import io.rialto.quoteproxy.legacy.HedgeOptions;
import io.rialto.quoteproxy.legacy.SourceOptions;
import io.rialto.tls.NodeCertificates;
import java.nio.file.Path;
import java.util.Optional;

/**
 * How a proxy is set up.
 *
 * @param listen where gRPC is served; port 0 takes any free one
 * @param source the legacy quote server
 * @param dataDirectory holds the signing key
 * @param name goes into every quote and audit log: 1 to 64 printable characters, no blank or comma
 * @param policy how many hits it may cost to be quick
 * @param hedges counts under the policy HEDGED only
 * @param certificates with them only nodes can connect; without, the port speaks plain text
 * @param prices which kind of source is asked; for an HTTP one, {@code source} has only the limits
 */
public record ProxyOptions(
    Endpoint listen,
    SourceOptions source,
    Path dataDirectory,
    String name,
    Policy policy,
    HedgeOptions hedges,
    Optional<NodeCertificates> certificates,
    Prices prices) {

  /** With the legacy server as the source. */
  public ProxyOptions(
      Endpoint listen,
      SourceOptions source,
      Path dataDirectory,
      String name,
      Policy policy,
      HedgeOptions hedges,
      Optional<NodeCertificates> certificates) {
    this(listen, source, dataDirectory, name, policy, hedges, certificates, Prices.LEGACY);
  }

  /** Refuses what is out of bounds, with a message for the person at the command line. */
  public ProxyOptions {
    if (!name.matches("[!-+\\--~]{1," + Limits.PROXY_NAME_LENGTH_MAX + "}")) {
      throw new IllegalArgumentException(
          "the name is not 1 to "
              + Limits.PROXY_NAME_LENGTH_MAX
              + " printable ASCII characters without blank or comma");
    }
    if (prices.http().isEmpty() && listen.equals(source.endpoint())) {
      throw new IllegalArgumentException(
          "the proxy cannot be its own source: it listens on " + listen + " itself");
    }
    if (policy == Policy.HEDGED && source.connectionsMax() < 2) {
      throw new IllegalArgumentException(
          "the hedged policy sends a second request in parallel and needs at least 2 connections");
    }
  }
}
