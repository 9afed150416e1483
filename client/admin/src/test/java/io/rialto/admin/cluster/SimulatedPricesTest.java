package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulatedPricesTest {
  @Test
  void theyLastAMinuteFromTheLastWriteOfAClusterThatRanTheSimulator(@TempDir Path directory)
      throws IOException {
    ProcessCluster cluster =
        ProcessCluster.create(
            new ClusterPlan(directory, directory, 3, 1, 1, false), null, line -> {});
    Path log = Files.createDirectories(cluster.dataDirectory("n2")).resolve("log");
    long written = System.currentTimeMillis() + 1_000_000;
    assertThat(Files.createFile(log).toFile().setLastModified(written)).isTrue();
    assertThat(SimulatedPrices.millisLeft(cluster.file(), written)).isZero();

    Path keys = Programs.quoteKeys(cluster.file());
    Files.createDirectories(keys.getParent());
    Files.createFile(keys);

    assertThat(SimulatedPrices.millisLeft(cluster.file(), written + 10_000)).isEqualTo(52_000);
    assertThat(SimulatedPrices.millisLeft(cluster.file(), written - 500_000)).isEqualTo(62_000);
    assertThat(SimulatedPrices.millisLeft(cluster.file(), written + 62_000)).isZero();
    cluster.setSimulated(false);
    assertThat(SimulatedPrices.millisLeft(cluster.file(), written)).isZero();
  }
}
