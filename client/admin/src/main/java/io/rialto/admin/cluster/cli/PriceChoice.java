package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.Contest;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.PriceSettings;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.SimulatedPrices;
import io.rialto.admin.cluster.StoredCluster;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.subprocess.HttpPriceOptions;
import io.rialto.subprocess.ParsedOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code cluster up} that it passes on to the quote proxy, and remembers. */
final class PriceChoice {

  @Option(
      names = PriceSettings.SOURCE,
      paramLabel = "SOURCE",
      converter = LocalSource.class,
      description =
          "Where prices come from: simulator (the default); finnhub, with the key in"
              + " FINNHUB_API_KEY; twelvedata, with TWELVE_DATA_API_KEY; or http for another JSON"
              + " API, with PRICES_API_KEY. The source and its options persist across restarts; the"
              + " key does not.")
  private String source;

  @Mixin private HttpPriceOptions http;

  static final class LocalSource implements ITypeConverter<String> {
    @Override
    public String convert(String source) {
      if (source.equalsIgnoreCase("legacy")) {
        throw new TypeConversionException(
            "a local cluster has the simulator, and no legacy server");
      }
      return source;
    }
  }

  private Map<String, List<String>> given() {
    Map<String, List<String>> given = new LinkedHashMap<>();
    if (isComplete()) {
      given.put(PriceSettings.SOURCE, List.of(source));
    }
    ParsedOptions.byName(http)
        .forEach(
            (name, values) -> given.put(name, values.stream().map(PriceChoice::stored).toList()));
    return given;
  }

  /** The next start may have another working directory. */
  private static String stored(Object value) {
    return (value instanceof Path file ? file.toAbsolutePath() : value).toString();
  }

  /** With a source the options are complete, and can be checked before any cluster is laid out. */
  void checkIfComplete(Programs programs, boolean isContest)
      throws IOException, InterruptedException {
    if (isComplete()) {
      if (isContest) {
        Contest.requireTime(new PriceSettings(given()));
      }
      new PriceSettings(given()).check(programs);
    }
  }

  /** A source replaces all earlier options; without one, those given are merged into them. */
  void applyTo(ProcessCluster cluster, Programs programs, Consumer<String> progress)
      throws IOException, InterruptedException {
    PriceSettings settings =
        isComplete() ? new PriceSettings(given()) : PriceSettings.of(cluster.file()).with(given());
    new Contest(cluster.file()).requireFit(settings);
    if (!isComplete()) {
      settings.check(programs);
    }
    if (!settings.isSimulator()) {
      SimulatedPrices.awaitExpiry(cluster.file(), progress);
    }
    if (!given().isEmpty()) {
      settings.save(cluster.file());
    }
    cluster.setSimulated(settings.isSimulator());
  }

  /**
   * Starts the cluster. Data whose source is not known, as after a restore, meets the simulator
   * only once its nodes have said that it has no real prices: simulated ones would fire its
   * triggers.
   */
  void start(ProcessCluster cluster, Runnable meanwhile) throws IOException, InterruptedException {
    if (!PriceSettings.areStored(cluster.file())) {
      if (StoredCluster.hasData(cluster.file())) {
        cluster.startWithoutSimulator();
        requireNoRealPrices(cluster);
      }
      PriceSettings.of(cluster.file()).save(cluster.file());
    }
    cluster.start(meanwhile);
  }

  private static void requireNoRealPrices(ProcessCluster cluster)
      throws ClusterException, InterruptedException {
    try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      for (NodeStatus node : statuses.all().values()) {
        Contest contest = new Contest(cluster.file());
        if (node.getHasContestPrices() && !contest.exists()) {
          throw new ClusterException(
              "this cluster is a simulated contest, and was stopped again: to continue its prices,"
                  + " copy the original cluster's contest-seed to "
                  + contest.seedFile());
        }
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
    return source != null;
  }
}
