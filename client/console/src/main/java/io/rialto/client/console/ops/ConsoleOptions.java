package io.rialto.client.console.ops;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * How a console serves.
 *
 * @param listen the address; port 0 for any that is free
 * @param certificate the folder with {@code console.crt} and {@code console.key}; null for plain
 *     text
 * @param isOpen whether other computers' browsers are let in though nobody has to log in
 * @param others the cluster's other consoles, as {@code https://HOST:PORT}; pages go on there when
 *     this one dies
 * @param environment what this cluster is to its operators, as "production"; empty for nothing
 * @param helper the file that tells where the helper is that starts and hurts this cluster's
 *     processes; null if there is none
 * @param machineKeys the file with the secret by which the cluster's consoles know machines; made
 *     if it is not there
 * @param allowedHosts further host names under which browsers may ask for the page
 * @param proxy through which they do
 */
public record ConsoleOptions(
    InetSocketAddress listen,
    Path certificate,
    boolean isOpen,
    List<String> others,
    String environment,
    Path helper,
    Path machineKeys,
    List<String> allowedHosts,
    ReverseProxy proxy,
    HttpOptions http) {

  /** With the default {@link HttpOptions}. */
  public ConsoleOptions(
      InetSocketAddress listen,
      Path certificate,
      boolean isOpen,
      List<String> others,
      String environment,
      Path helper,
      Path machineKeys,
      List<String> allowedHosts,
      ReverseProxy proxy) {
    this(
        listen,
        certificate,
        isOpen,
        others,
        environment,
        helper,
        machineKeys,
        allowedHosts,
        proxy,
        HttpOptions.DEFAULT);
  }

  /** Without a reverse proxy. */
  public ConsoleOptions(
      InetSocketAddress listen,
      Path certificate,
      boolean isOpen,
      List<String> others,
      String environment,
      Path helper,
      Path machineKeys,
      List<String> allowedHosts) {
    this(
        listen,
        certificate,
        isOpen,
        others,
        environment,
        helper,
        machineKeys,
        allowedHosts,
        ReverseProxy.NONE,
        HttpOptions.DEFAULT);
  }

  /** Whether browsers speak TLS, with the console or with its proxy. */
  public boolean isReachedByTls() {
    return proxy.isUsed() ? proxy.endsTls() : certificate != null;
  }

  /** For this computer's browsers. */
  public static ConsoleOptions onLoopback(int port, Path machineKeys) {
    return new ConsoleOptions(
        new InetSocketAddress("127.0.0.1", port),
        null,
        false,
        List.of(),
        "",
        null,
        machineKeys,
        List.of());
  }

  /** The file that tells a restarted console that the cluster at these endpoints needs logins. */
  public Path authenticationMarker(List<String> endpoints) {
    return helper != null
        ? helper.resolveSibling("authentication-enabled")
        : machineKeys.resolveSibling(
            "authentication-enabled-" + Integer.toHexString(Set.copyOf(endpoints).hashCode()));
  }

  public boolean isOnLoopback() {
    return listen.getAddress().isLoopbackAddress();
  }

  /** Whether it is published without {@code --open}, and so serves only with authentication. */
  public boolean needsAuthentication() {
    return (!isOnLoopback() || proxy.isUsed()) && !isOpen;
  }

  /** What the addresses of its pages begin with. */
  public String scheme() {
    return certificate == null ? "http" : "https";
  }
}
