package io.rialto.admin.cluster.cli;

import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.Contest;
import io.rialto.admin.cluster.MarketPrices;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.PriceSettings;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.admin.cluster.SimulatedPrices;
import io.rialto.admin.cluster.StoredCluster;
import io.rialto.client.cli.ClusterFile;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.subprocess.HttpPriceOptions;
import io.rialto.subprocess.ParsedOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
          "Where prices come from: simulator (the default), whose prices jump as the"
              + " legacy server's do; market, a simulator with calm prices and charts; finnhub,"
              + " with the key in FINNHUB_API_KEY; twelvedata, with TWELVE_DATA_API_KEY; or http"
              + " for another JSON API, with PRICES_API_KEY. The source and its options persist"
              + " across restarts; the key does not. A new --prices forgets the earlier price"
              + " options, and other --prices-* options are merged with them. A change between"
              + " simulator and market keeps shares and orders, although prices jump. A"
              + " simulated contest always has the market's prices.")
  private String source;

  @Mixin private HttpPriceOptions http;

  /** Those of this start, from {@link #applyTo} on. */
  private PriceSettings settings;

  /** Those of the start before, if there was one. */
  private Optional<PriceSettings> replaced = Optional.empty();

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
  void checkIfComplete(Programs programs, boolean isContest, boolean hasSeed)
      throws IOException, InterruptedException {
    if (isComplete()) {
      if (isContest) {
        Contest.requireTime(new PriceSettings(given()));
      }
      refuseSeed(new PriceSettings(given()), hasSeed);
      new PriceSettings(given()).check(programs);
    }
  }

  private static void refuseSeed(PriceSettings settings, boolean hasSeed) {
    if (hasSeed && settings.isMarket()) {
      throw new IllegalArgumentException(
          "--prices market takes no --seed: its seed is random, and stored with the cluster");
    }
  }

  /**
   * What the other options of {@code cluster up} say about the simulator.
   *
   * @param isNew whether this start has written the cluster's files, with the default delays
   */
  record Simulator(boolean hasSeed, boolean hasDelayScale, boolean isNew) {}

  /** A source replaces all earlier options; without one, those given are merged into them. */
  void applyTo(
      ProcessCluster cluster, Programs programs, Simulator simulator, Consumer<String> progress)
      throws IOException, InterruptedException {
    settings = chosen(cluster.file());
    refuseSeed(settings, simulator.hasSeed());
    new Contest(cluster.file()).requireFit(settings);
    if (!isComplete()) {
      settings.check(programs);
    }
    if (!settings.isSimulator()) {
      SimulatedPrices.awaitExpiry(cluster.file(), progress);
    }
    if (PriceSettings.areStored(cluster.file())) {
      replaced = earlier(cluster.file());
    }
    // Before the source is stored, so that a start that is killed in between does it again.
    adaptDelays(cluster, simulator);
    boolean mayBeContest =
        !PriceSettings.areStored(cluster.file()) && StoredCluster.hasData(cluster.file());
    if (settings.isMarket() ? !mayBeContest : !given().isEmpty()) {
      store(cluster.file(), progress);
    }
    cluster.setSimulated(settings.isSimulator());
  }

  private static Optional<PriceSettings> earlier(ClusterFile cluster) {
    try {
      return Optional.of(PriceSettings.of(cluster));
    } catch (ClusterException damaged) {
      // Naming a source is how the user repairs that.
      return Optional.empty();
    }
  }

  private PriceSettings chosen(ClusterFile cluster) throws ClusterException {
    PriceSettings named =
        isComplete() ? new PriceSettings(given()) : PriceSettings.of(cluster).with(given());
    if (new Contest(cluster).exists()) {
      return named.withMarketAsSimulator();
    }
    boolean hasOnlySeed =
        !isComplete()
            && !PriceSettings.areStored(cluster)
            && Files.exists(new MarketPrices(cluster).seedFile());
    return hasOnlySeed ? named.withMarket() : named;
  }

  /** The market answers at once, and the legacy model as slowly as the legacy server. */
  private void adaptDelays(ProcessCluster cluster, Simulator simulator) throws IOException {
    boolean wasMarket = !simulator.isNew() && new MarketPrices(cluster.file()).areChosen();
    if (!simulator.hasDelayScale() && settings.isMarket() != wasMarket) {
      boolean isPrompt = settings.isMarket() || new Contest(cluster.file()).exists();
      cluster.setQuotes(Optional.of(isPrompt ? 0.0 : 1.0), Optional.empty(), Optional.empty());
    }
  }

  private void store(ClusterFile cluster, Consumer<String> progress) throws IOException {
    if (settings.isMarket()) {
      new MarketPrices(cluster).requireSeed(isComplete(), progress);
    }
    settings.save(cluster);
  }

  /**
   * Starts the cluster. Data whose source is not known, as after a restore, meets the simulator
   * only once its nodes have said that it has had no other prices: they would fire its triggers.
   */
  void start(ProcessCluster cluster, Runnable meanwhile, Consumer<String> progress)
      throws IOException, InterruptedException {
    if (cluster.needsPrices() && !PriceSettings.areStored(cluster.file())) {
      if (StoredCluster.hasData(cluster.file())) {
        cluster.startWithoutSimulator();
        try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
          for (NodeStatus node : statuses.all().values()) {
            requireSamePrices(cluster.file(), node);
          }
        }
      }
      store(cluster.file(), progress);
    }
    cluster.start(meanwhile);
    if (replaced.isPresent()) {
      undoIfRefused(cluster, replaced.get());
    }
  }

  /** Only the nodes know of holdings. They have let none of the new prices into the log. */
  private void undoIfRefused(ProcessCluster cluster, PriceSettings earlier)
      throws IOException, InterruptedException {
    try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      if (statuses.all().values().stream().anyMatch(this::refusesSource)) {
        earlier.save(cluster.file());
        if (earlier.isMarket() && !settings.isMarket()) {
          cluster.setQuotes(Optional.of(0.0), Optional.empty(), Optional.empty());
        }
        throw otherKind();
      }
    }
  }

  private boolean refusesSource(NodeStatus node) {
    return node.getKeepsPriceKind() && node.getPriceSource().isEmpty() != settings.isSimulator();
  }

  private ClusterException otherKind() {
    return new ClusterException(
        "this cluster has holdings or orders from "
            + (settings.isSimulator() ? "real" : "simulated")
            + " prices, and was stopped again. For other prices, start a new cluster with"
            + " --cluster DIR, or start this one as before and reset every account");
  }

  private void requireSamePrices(ClusterFile cluster, NodeStatus node) throws IOException {
    Contest contest = new Contest(cluster);
    if (contest.hasOtherSeedThan(node.getContestSeedFingerprint())) {
      throw new ClusterException(
          contest.seedFile()
              + " is the seed of another contest, so the cluster was stopped again: replace it"
              + " with the original cluster's contest-seed");
    }
    if (node.getHasContestPrices() && !contest.exists()) {
      throw new ClusterException(
          "this cluster is a simulated contest, and was stopped again: to continue its prices,"
              + " copy the original simulator's seed file or the original cluster's contest-seed to "
              + contest.seedFile());
    }
    if (node.getHasMarketPrices() && !settings.isMarket()) {
      throw new ClusterException(
          "this cluster has had --prices market, and was stopped again: give that option to begin"
              + " with new prices, or continue them by copying the original cluster's market-seed"
              + " to "
              + new MarketPrices(cluster).seedFile());
    }
    if (!node.getPriceSource().isEmpty() && !isComplete()) {
      throw new ClusterException(
          "this cluster has traded at real prices, and was stopped again: start it with --prices "
              + node.getPriceSource()
              + " and its options");
    }
    if (refusesSource(node)) {
      throw otherKind();
    }
  }

  private boolean isComplete() {
    return source != null;
  }
}
