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

  private static final Pattern HOST = Pattern.compile("[\\w-]+(\\.[\\w-]+)*|\\[[0-9a-f:.]+]");

  private static final Pattern PORT = Pattern.compile(":\\d+$");

  private final ConsoleOptions options;
  private final Set<String> names = new HashSet<>(List.of("127.0.0.1", "localhost", "[::1]"));
  private final Set<String> listed = new HashSet<>();

  AllowedHosts(ConsoleOptions options) {
    this.options = options;
    names.add(name(options.listen().getHostString()));
    options.allowedHosts().forEach(host -> listed.add(listed(host)));
    if (options.proxy().isUsed()) {
      names.add(hostOf(options.proxy().publicUrl()));
    }
    if (!options.isOnLoopback()) {
      options.others().forEach(other -> names.add(hostOf(other)));
    }
  }

  private static String hostOf(String url) {
    return name(url.replaceFirst("^https?://", "").replaceFirst("/.*", ""));
  }

  boolean contains(String hostHeader) {
    String name = name(hostHeader);
    // With TLS the browser checks the name, against the certificate.
    boolean isLeftToTls = options.certificate() != null && options.allowedHosts().isEmpty();
    return names.contains(name)
        || listed.contains(withoutFinalDot(name))
        || (!options.isOnLoopback() && (isLeftToTls || NOT_IN_PUBLIC_DNS.matcher(name).matches()));
  }

  /** Throws for an entry that no Host header could match. */
  private static String listed(String entry) {
    String name = withoutFinalDot(name(entry.strip()));
    if (!HOST.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "--allowed-hosts: '" + entry + "' is not a host name; give no scheme, path or wildcard");
    }
    return name;
  }

  private static String withoutFinalDot(String name) {
    return name.replaceFirst("\\.$", "");
  }

  private static String name(String host) {
    return PORT.matcher(host).replaceFirst("").toLowerCase(Locale.ROOT);
  }
}
