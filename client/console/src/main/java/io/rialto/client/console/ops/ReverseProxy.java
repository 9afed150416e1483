package io.rialto.client.console.ops;

import io.rialto.client.cli.ConsoleUrl;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.jetty.util.InetAddressPattern;

/**
 * What stands between browsers and a console.
 *
 * @param publicUrl under which browsers reach the console, without a final slash; empty if they
 *     reach it directly
 * @param trusted the proxies whose {@code X-Forwarded-For} counts
 */
public record ReverseProxy(String publicUrl, List<InetAddressPattern> trusted) {
  public static final ReverseProxy NONE = new ReverseProxy("", List.of());

  private static final Pattern IPV4 =
      Pattern.compile("((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])(\\.(?=.)|$)){4}");

  /** From the options' texts; throws {@link IllegalArgumentException} for one that is malformed. */
  public static ReverseProxy of(String publicUrl, List<String> trusted) {
    return new ReverseProxy(
        publicUrl.isEmpty()
            ? ""
            : origin(publicUrl) + ConsoleUrl.of("--public-url", publicUrl).path(),
        trusted.stream().map(ReverseProxy::range).toList());
  }

  /** An address, or a range in CIDR notation. */
  private static InetAddressPattern range(String text) {
    String fault =
        "--trusted-proxies: '" + text + "' is not an IP address or a range such as 10.0.0.0/8";
    if (address(text.replaceFirst("/[0-9]{1,3}\\s*$", "")).isEmpty()) {
      throw new IllegalArgumentException(fault);
    }
    try {
      return InetAddressPattern.from(text.strip());
    } catch (IllegalArgumentException notARange) {
      throw new IllegalArgumentException(fault, notARange);
    }
  }

  /** A URL's scheme, host and port, as browsers write them in {@code Origin}. */
  public static String origin(String url) {
    return url.replaceFirst("(://[^/]*).*", "$1")
        .toLowerCase(Locale.ROOT)
        .replaceFirst("^(https://.*):443$|^(http://.*):80$", "$1$2");
  }

  /** Whether browsers come through a proxy. */
  public boolean isUsed() {
    return !publicUrl.isEmpty();
  }

  /** Whether they speak TLS with it. */
  public boolean endsTls() {
    return publicUrl.startsWith("https:");
  }

  /**
   * Who has sent a request. Each proxy appends its peer, so the list is believed from its end for
   * as long as it names trusted ones; a visitor can write anything before that.
   *
   * @param forwardedFor the addresses in {@code X-Forwarded-For}, in their order
   */
  public InetAddress client(InetAddress peer, List<String> forwardedFor) {
    InetAddress client = peer;
    for (int i = forwardedFor.size() - 1; i >= 0 && isTrusted(client); i--) {
      Optional<InetAddress> named = address(forwardedFor.get(i));
      if (named.isEmpty()) {
        break;
      }
      client = named.get();
    }
    return client;
  }

  private boolean isTrusted(InetAddress address) {
    return trusted.stream().anyMatch(range -> range.test(address));
  }

  /** Literals only: a name would be looked up. */
  private static Optional<InetAddress> address(String text) {
    String literal = text.strip();
    boolean isV6 = literal.contains(":") && literal.matches("[0-9a-fA-F:.]+");
    if (!isV6 && !IPV4.matcher(literal).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(InetAddress.getByName(isV6 ? "[" + literal + "]" : literal));
    } catch (UnknownHostException malformed) {
      return Optional.empty();
    }
  }
}
