package io.rialto.chaos.bench.capacity;

import io.rialto.chaos.bench.LoadStep;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What follows from the measurements, if the planned rate holds around the clock.
 *
 * @param limits the lowest first
 */
public record Forecast(
    double quoteRequestsPerDay,
    double quoteDollarsPerDay,
    double diskBytesPerDay,
    double daysUntilDiskFull,
    List<Limit> limits) {

  /**
   * The request table's size and retention; {@code LimitsReferenceTest} compares them with the
   * node's.
   */
  public static final int REQUESTS_MAX = 1_000_000;

  public static final long REQUEST_LIFE_MILLIS = 600_000;

  private static final double SECONDS_PER_DAY = 86_400;

  /** What can limit the rate. */
  public enum Bottleneck {
    THIS_HOST("the p99 with all nodes on this host", "measured", "give each node its own host"),
    REQUEST_TABLE(
        "the request table, for HTTP and unary calls only", "fixed", "use an SDK's sessions"),
    LEADER_CPU("the leader's CPU, with such a host for each node", "forecast", "add cores"),
    RAFT_GROUP(
        "one Raft group, whose busiest thread fills a core",
        "forecast",
        "use faster cores, or split the users over clusters");

    final String description;
    final String basis;
    final String remedy;

    Bottleneck(String description, String basis, String remedy) {
      this.description = description;
      this.basis = basis;
      this.remedy = remedy;
    }
  }

  /** The rate at which a bottleneck is reached. */
  public record Limit(Bottleneck bottleneck, long commandsPerSecond) {
    private static Limit at(Bottleneck bottleneck, double rate) {
      return new Limit(bottleneck, Math.round(rate));
    }
  }

  static Forecast of(CapacityOutcome measured) {
    CapacityOutcome.Sizes sizes = measured.sizes();
    LoadStep full = measured.fullLoad();
    int rate = measured.plan().commandsPerSecond();
    double bytesPerDay = sizes.diskBytesPerCommand() * rate * SECONDS_PER_DAY;
    double days = Math.max(0, sizes.diskBytes() - sizes.directoryBytes()) / bytesPerDay;
    double requestsPerDay = measured.check().quotesPerSecond() * SECONDS_PER_DAY;
    return new Forecast(
        requestsPerDay,
        requestsPerDay * measured.centsPerQuote() / 100,
        bytesPerDay,
        days,
        Stream.of(
                Limit.at(Bottleneck.THIS_HOST, measured.highestRate()),
                Limit.at(Bottleneck.REQUEST_TABLE, REQUESTS_MAX * 1e3 / REQUEST_LIFE_MILLIS),
                Limit.at(
                    Bottleneck.LEADER_CPU,
                    full.servedPerSecond() * measured.host().cores() / full.leaderCores()),
                Limit.at(Bottleneck.RAFT_GROUP, full.servedPerSecond() / full.busiestThreadCores()))
            .sorted(Comparator.comparingLong(Limit::commandsPerSecond))
            .toList());
  }

  /** The most that three such hosts serve, at any latency. */
  long threeHostRate() {
    return limits.stream()
        .filter(
            limit ->
                limit.bottleneck() == Bottleneck.LEADER_CPU
                    || limit.bottleneck() == Bottleneck.RAFT_GROUP)
        .mapToLong(Limit::commandsPerSecond)
        .min()
        .orElseThrow();
  }
}
