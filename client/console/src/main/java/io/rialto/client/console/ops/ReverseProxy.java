package io.rialto.client.console.ops;

import io.rialto.client.cli.ConsoleUrl;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What stands between browsers and a console.
 *
 * @param publicUrl under which browsers reach the console, without a final slash; empty if they
 *     reach it directly
 * @param trusted the proxies whose {@code X-Forwarded-For} counts
 */
public record ReverseProxy(String publicUrl, List<InetAddress> trusted) {
  public static final ReverseProxy NONE = new ReverseProxy("", List.of());

  private static final Pattern IPV4 =
      Pattern.compile("((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])(\\.(?=.)|$)){4}");

  /** From the options' texts; throws {@link IllegalArgumentException} for one that is malformed. */
  public static ReverseProxy of(String publicUrl, List<String> trusted) {
    return new ReverseProxy(
        publicUrl.isEmpty()
            ? ""
            : origin(publicUrl) + ConsoleUrl.of("--public-url", publicUrl).path(),
        trusted.stream()
            .map(
                text ->
                    address(text)
                        .orElseThrow(
                            () ->
                                new IllegalArgumentException(
                                    "--trusted-proxies: '" + text + "' is not an IP address")))
            .toList());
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
    for (int i = forwardedFor.size() - 1; i >= 0 && trusted.contains(client); i--) {
      Optional<InetAddress> named = address(forwardedFor.get(i));
      if (named.isEmpty()) {
        break;
      }
      client = named.get();
    }
    return client;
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
