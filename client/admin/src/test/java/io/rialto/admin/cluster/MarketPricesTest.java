package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.client.cli.ClusterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarketPricesTest {
  @TempDir Path directory;

  private MarketPrices market() {
    ClusterFile.Service service =
        new ClusterFile.Service("", 0, "", directory.resolve("proxy").toString());
    ClusterFile.Node node =
        new ClusterFile.Node("n1", "", "", 0, "", directory.resolve("n1").toString());
    return new MarketPrices(
        new ClusterFile("a", directory.toString(), List.of(node), service, service));
  }

  @Test
  void theMarketIsRememberedAsNoContestAndItsProxyAsksASimulator() throws IOException {
    MarketPrices market = market();
    assertThat(market.areChosen()).isFalse();

    market.requireSeed(true, line -> {});
    new PriceSettings(Map.of(PriceSettings.SOURCE, List.of("Market"))).save(market.cluster());

    assertThat(market.areChosen()).isTrue();
    assertThat(new Contest(market.cluster()).exists()).isFalse();
    assertThat(PriceSettings.of(market.cluster()).words()).containsExactly("--prices=simulator");
  }

  @Test
  void aSeedIsMadeOnlyOnRequestAndNeverReplaced() throws IOException {
    MarketPrices market = market();
    assertThatThrownBy(() -> market.requireSeed(false, line -> {}))
        .hasMessageContaining("missing or damaged");

    market.requireSeed(true, line -> {});
    String seed = Files.readString(market.seedFile());
    market.requireSeed(true, line -> {});
    assertThat(market.seedFile()).hasContent(seed);

    Files.writeString(market.seedFile(), seed.substring(0, 40));
    assertThatThrownBy(() -> market.requireSeed(true, line -> {}))
        .hasMessageContaining("missing or damaged");
  }
}
