package io.rialto.client.cli;

import io.rialto.client.sdk.ClientOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Which cluster is meant: options for an argument group. */
public final class ClusterPlace {

  @Option(
      names = "--cluster",
      paramLabel = "DIR",
      description = "The cluster directory (default: the most recently started cluster).")
  private Path directory;

  @ArgGroup(exclusive = false)
  private Named named = new Named();

  /** A cluster whose nodes were started by hand. */
  private static final class Named {

    @Option(
        names = "--endpoints",
        required = true,
        paramLabel = "HOST:PORT",
        split = ",",
        splitSynopsisLabel = ",",
        description =
            "Client addresses of one or more nodes, separated by commas (default: RIALTO_ENDPOINTS, except for a server).")
    private List<String> endpoints = List.of();

    @Option(
        names = "--tls",
        paramLabel = "DIR",
        description =
            "The directory that contains nodes-ca.crt, if the nodes use TLS (default: RIALTO_TLS, except for a server).")
    private Path tls;
  }

  /** Where the logins for this cluster are kept. */
  LogInFile logins() throws IOException {
    return named.endpoints.isEmpty() ? LogInFile.of(file()) : LogInFile.of(named.endpoints);
  }

  /**
   * The nodes' public addresses, host:port; those that were named go before a directory.
   *
   * @throws IOException if there is no such cluster, with a message fit for users
   */
  public List<String> endpoints() throws IOException {
    return named.endpoints.isEmpty() ? file().endpoints() : named.endpoints;
  }

  /**
   * The jar of its machine; empty for trading, and for nodes that were named.
   *
   * @throws IOException if there is no such cluster, with a message fit for users
   */
  public Optional<String> machine() throws IOException {
    return named.endpoints.isEmpty() ? Optional.ofNullable(file().machine()) : Optional.empty();
  }

  /** Where browsers reach its console; empty if that is not known. */
  String consoleUrl() throws IOException {
    if (!named.endpoints.isEmpty()) {
      return "";
    }
    return ConsoleUrl.ofCluster(
        directory == null ? CurrentCluster.directory(Checkout.root()) : directory);
  }

  private ClusterFile file() throws IOException {
    return directory == null ? CurrentCluster.file(Checkout.root()) : ClusterFile.load(directory);
  }

  /**
   * How to reach it, with the log-in that the environment or the user's own file has for it.
   *
   * @param user whose log-in is wanted; null for the latest, or for none if there is none
   * @throws IOException if there is no such cluster or log-in, with a message fit for users
   */
  public ClientOptions options(String user) throws IOException {
    return options().withToken(logins().token(user));
  }

  /** How to reach it without a log-in. */
  public ClientOptions options() throws IOException {
    return named.endpoints.isEmpty()
        ? file().clientOptions()
        : ClientOptions.of(named.endpoints).withTls(named.tls);
  }
}
