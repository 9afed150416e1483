package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.cli.ClusterFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What {@code cluster up} of 0.5.0 stored for its new options still means the same. */
class ReleasedSettingsTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/fixtures/cluster-0.5.0");

  @Test
  void theConsoleKeepsItsHost() throws IOException {
    assertThat(ConsoleListener.saved(DIRECTORY))
        .contains(new ConsoleListener("127.0.0.1", Optional.empty()));
  }

  @Test
  void theMarketStaysThePriceSource() throws IOException {
    ClusterFile.Service service =
        new ClusterFile.Service("", 0, "", DIRECTORY.resolve("quote-proxy").toString());
    ClusterFile.Node node = new ClusterFile.Node("n1", "", "", 0, "", "n1");
    ClusterFile cluster =
        new ClusterFile("a", DIRECTORY.toString(), List.of(node), service, service);

    assertThat(PriceSettings.of(cluster).isMarket()).isTrue();
  }
}
