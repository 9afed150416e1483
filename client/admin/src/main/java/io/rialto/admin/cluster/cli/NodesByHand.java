package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.NodeOrders;
import io.rialto.client.cli.LogInFile;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.tls.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A cluster whose nodes were started by hand, as on other machines: options for verbs. */
final class NodesByHand {
  @Spec private CommandSpec spec;

  @Option(
      names = "--endpoints",
      paramLabel = "HOST:PORT",
      split = ",",
      splitSynopsisLabel = ",",
      description =
          "Client addresses of one or more nodes, separated by commas. Use this for a"
              + " cluster that was not started by cluster up (default: RIALTO_ENDPOINTS).")
  private List<String> endpoints = List.of();

  @Option(
      names = "--tls",
      paramLabel = "DIR",
      description =
          "With --endpoints: the directory that contains nodes-ca.crt, if the nodes use TLS"
              + " (default: RIALTO_TLS).")
  private Path tls;

  /**
   * Throws {@link ParameterException} if the verb was told another cluster, too, or if the CA
   * certificate cannot be read.
   */
  boolean areMeant() {
    CommandLine verb = spec.commandLine();
    if (!endpoints.isEmpty() && verb.getParseResult().hasMatchedOption("--cluster")) {
      throw new ParameterException(verb, "--cluster and --endpoints are mutually exclusive");
    }
    if (!endpoints.isEmpty() && tls != null) {
      try {
        new TlsFolder(tls).ofClient();
      } catch (IOException e) {
        throw new ParameterException(verb, e.getMessage(), e);
      }
    }
    return !endpoints.isEmpty();
  }

  /** These options again, each after a blank, for a command line that is printed. */
  String words() {
    return endpoints.isEmpty()
        ? ""
        : " --endpoints " + String.join(",", endpoints) + (tls == null ? "" : " --tls " + tls);
  }

  /** How to reach them without a log-in. */
  ClientOptions options() {
    return ClientOptions.of(endpoints).withTls(tls);
  }

  /** With the latest log-in that there is for them. */
  ClientOptions loggedIn() throws IOException {
    return LogInFile.options(endpoints, tls);
  }

  NodeOrders orders() throws IOException, InterruptedException {
    return NodeOrders.at(loggedIn());
  }
}
