package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.client.cli.ClusterFile;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.quotes.HttpSourceStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContestTest {
  @TempDir Path directory;

  private Contest contest(String name) {
    ClusterFile.Service service =
        new ClusterFile.Service("", 0, "", directory.resolve(name).toString());
    ClusterFile.Node node = new ClusterFile.Node("n1", "", "", 0, "", null);
    return new Contest(
        new ClusterFile(name, directory.toString(), List.of(node), service, service));
  }

  private static PriceSettings prices(String source) {
    return new PriceSettings(Map.of(PriceSettings.SOURCE, List.of(source)));
  }

  @Test
  void theSimulatorIsFetchedEvery15SecondsAndTwiceWithinTheDelay() {
    assertThat(ContestRules.forSimulator().getPriceIntervalMillis()).isEqualTo(15_000);
    assertThat(ContestRules.forSimulator().getSourceDelayMillis()).isEqualTo(30_000);
  }

  @ParameterizedTest
  @CsvSource({"60, 0, 60, 1800", "8, 800, 480, 2160", "0, 0, 15, 1800", "60, 1, 86400, 174000"})
  void theIntervalAndTheDelayFollowTheBudget(
      long perMinute, long perDay, long intervalSeconds, long delaySeconds) {
    SetRulesRequest rules =
        ContestRules.forSource(
            HttpSourceStatus.newBuilder().setPerMinute(perMinute).setPerDay(perDay).build());

    assertThat(rules.getPriceIntervalMillis()).isEqualTo(intervalSeconds * 1_000);
    assertThat(rules.getSourceDelayMillis()).isEqualTo(delaySeconds * 1_000);
  }

  @ParameterizedTest
  @CsvSource({"60, 5", "8, 1", "0, 60", "6000, 60"})
  void aTradersLookupsFollowTheBudget(long perMinute, int lookups) {
    assertThat(
            ContestRules.tier(HttpSourceStatus.newBuilder().setPerMinute(perMinute).build())
                .getQuotesPerMinute())
        .isEqualTo(lookups);
  }

  @Test
  void aSeedIsPrivateRandomAndNeverReplaced() throws IOException {
    contest("a").begin();
    Path file = contest("a").seedFile();
    String seed = Files.readString(file);
    contest("a").begin();
    contest("b").begin();

    assertThat(file).hasContent(seed);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(contest("b").seedFile()).content().doesNotEndWith(seed.substring(seed.indexOf(' ')));
    contest("a").requireFit(prices("simulator"));
    Files.write(file, Files.readAllBytes(contest("b").seedFile()));
    assertThatThrownBy(() -> contest("a").requireFit(prices("simulator")))
        .hasMessageContaining("missing or damaged");
    Files.delete(file);
    assertThatThrownBy(() -> contest("a").requireFit(prices("simulator")))
        .hasMessageContaining("missing or damaged");
  }

  @Test
  void aContestRefusesASourceWithoutTimesAndAChangeToRealPrices() throws IOException {
    Contest contest = contest("a");
    prices("simulator").save(contest.cluster());
    contest.requireFit(prices("http"));
    Files.writeString(contest.seedFile(), "copied after a restore");

    assertThat(contest.isUnfinished()).isFalse();
    assertThatThrownBy(() -> contest.requireFit(prices("http")))
        .hasMessageContaining("time of day");
    assertThatThrownBy(() -> contest.requireFit(prices("finnhub")))
        .hasMessageContaining("cannot change");
  }
}
