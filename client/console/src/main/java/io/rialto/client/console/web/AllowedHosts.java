package io.rialto.client.console.web;

import io.rialto.client.console.ops.ConsoleOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The defence against DNS rebinding: another site can make its visitors' browsers call this port
 * under a name of its own that leads here, but not without that name in the Host header.
 */
final class AllowedHosts {

  /** IP addresses and names without a dot, which no other site's DNS can serve. */
  private static final Pattern NOT_IN_PUBLIC_DNS = Pattern.compile("[0-9.]+|\\[.*]|[^.]+");

  private final ConsoleOptions options;
  private final Set<String> names = new HashSet<>(List.of("127.0.0.1", "localhost", "[::1]"));

  AllowedHosts(ConsoleOptions options) {
    this.options = options;
    names.add(name(options.listen().getHostString()));
    options.allowedHosts().forEach(host -> names.add(name(host)));
    if (!options.isOnLoopback()) {
      options.others().forEach(other -> names.add(name(other.replaceFirst("^https?://", ""))));
    }
  }

  boolean contains(String hostHeader) {
    String name = name(hostHeader);
    // With TLS the browser checks the name, against the certificate.
    boolean isLeftToTls = options.certificate() != null && options.allowedHosts().isEmpty();
    return names.contains(name)
        || (!options.isOnLoopback() && (isLeftToTls || NOT_IN_PUBLIC_DNS.matcher(name).matches()));
  }

  private static String name(String host) {
    return host.replaceFirst(":\\d+$", "").toLowerCase(Locale.ROOT);
  }
}
