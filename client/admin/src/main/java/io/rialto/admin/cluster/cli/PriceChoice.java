package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.PriceSettings;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.SimulatedPrices;
import io.rialto.admin.cluster.StoredCluster;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The options of {@code cluster up} that it passes on to the quote proxy, and remembers. */
final class PriceChoice {
  private final Map<String, List<String>> given = new LinkedHashMap<>();

  @Option(
      names = PriceSettings.SOURCE,
      paramLabel = "SOURCE",
      description =
          "Where prices come from: simulator (the default); finnhub, with the key in"
              + " FINNHUB_API_KEY; twelvedata, with TWELVE_DATA_API_KEY; or http for another JSON"
              + " API, with PRICES_API_KEY. The source and its options persist across restarts; the"
              + " key does not.")
  void source(String source) {
    if (source.equalsIgnoreCase("legacy")) {
      throw new IllegalArgumentException("a local cluster has the simulator, and no legacy server");
    }
    put(PriceSettings.SOURCE, source);
  }

  @Option(
      names = "--prices-key-file",
      paramLabel = "FILE",
      description = "Read the API key from FILE instead of the environment.")
  void keyFile(Path file) {
    put("--prices-key-file", file.toAbsolutePath());
  }

  @Option(
      names = "--prices-max-age",
      paramLabel = "AGE",
      description = "Reject prices older than AGE, such as 15m (default: off).")
  void ageMax(String age) {
    put("--prices-max-age", age);
  }

  @Option(
      names = "--prices-per-minute",
      paramLabel = "N",
      description = "Maximum price requests in any minute (default: the free plan's).")
  void perMinute(int requests) {
    put("--prices-per-minute", requests);
  }

  @Option(
      names = "--prices-per-day",
      paramLabel = "N",
      description = "Maximum price requests in a UTC day (default: the free plan's).")
  void perDay(int requests) {
    put("--prices-per-day", requests);
  }

  @Option(
      names = "--prices-url",
      paramLabel = "URL",
      description =
          "For a preset, another base URL. For http, the URL with {symbol} and optionally {key}.")
  void url(String url) {
    put("--prices-url", url);
  }

  @Option(
      names = "--prices-ca",
      paramLabel = "FILE",
      description = "Trust the PEM certificates in FILE for the price source.")
  void ca(Path file) {
    put("--prices-ca", file.toAbsolutePath());
  }

  @Option(
      names = "--prices-header",
      paramLabel = "HEADER",
      description = "For http: a request header, such as 'X-Api-Key: {key}'. Repeatable.")
  void headers(List<String> headers) {
    putAll("--prices-header", headers);
  }

  @Option(
      names = "--prices-pointer",
      paramLabel = "POINTER",
      description = "For http: the JSON pointer to the price in US dollars.")
  void price(String pointer) {
    put("--prices-pointer", pointer);
  }

  @Option(
      names = "--prices-time-pointer",
      paramLabel = "POINTER",
      description = "For http: the JSON pointer to the price's time.")
  void time(String pointer) {
    put("--prices-time-pointer", pointer);
  }

  @Option(
      names = "--prices-error-pointer",
      paramLabel = "POINTER",
      description = "For http: a JSON pointer to an error code or text. Repeatable.")
  void errors(List<String> pointers) {
    putAll("--prices-error-pointer", pointers);
  }

  private void put(String option, Object value) {
    given.put(option, List.of(value.toString()));
  }

  private void putAll(String option, List<String> values) {
    if (!values.isEmpty()) {
      given.put(option, List.copyOf(values));
    }
  }

  /** With a source the options are complete, and can be checked before any cluster is laid out. */
  void checkIfComplete(Programs programs) throws IOException, InterruptedException {
    if (isComplete()) {
      new PriceSettings(given).check(programs);
    }
  }

  /** A source replaces all earlier options; without one, those given are merged into them. */
  void applyTo(ProcessCluster cluster, Programs programs, Consumer<String> progress)
      throws IOException, InterruptedException {
    PriceSettings settings =
        isComplete() ? new PriceSettings(given) : PriceSettings.of(cluster.file()).with(given);
    if (!isComplete()) {
      settings.check(programs);
    }
    if (!settings.isSimulator()) {
      SimulatedPrices.awaitExpiry(cluster.file(), progress);
    }
    if (!given.isEmpty()) {
      settings.save(cluster.file());
    }
    cluster.setSimulated(settings.isSimulator());
  }

  /**
   * Starts the cluster. Data whose source is not known, as after a restore, meets the simulator
   * only once its nodes have said that it has no real prices: simulated ones would fire its
   * triggers.
   */
  void start(ProcessCluster cluster) throws IOException, InterruptedException {
    if (!PriceSettings.areStored(cluster.file())) {
      if (StoredCluster.hasData(cluster.file())) {
        cluster.startWithoutSimulator();
        requireNoRealPrices(cluster);
      }
      PriceSettings.of(cluster.file()).save(cluster.file());
    }
    cluster.start();
  }

  private static void requireNoRealPrices(ProcessCluster cluster)
      throws ClusterException, InterruptedException {
    try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      for (NodeStatus node : statuses.all().values()) {
        if (!node.getPriceSource().isEmpty()) {
          throw new ClusterException(
              "this cluster has traded at real prices, and was stopped again: start it with --prices "
                  + node.getPriceSource()
                  + " and its options. Avoid --prices simulator, whose prices would fire its triggers");
        }
      }
    }
  }

  private boolean isComplete() {
    return given.containsKey(PriceSettings.SOURCE);
  }
}
