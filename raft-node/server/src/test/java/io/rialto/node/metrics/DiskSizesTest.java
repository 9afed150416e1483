package io.rialto.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSizesTest {
  @TempDir private Path directory;

  @Test
  void whatASnapshotSharesWithTheStateCountsOnce() throws IOException {
    Path shared = write("live/group/000008.sst", 100);
    write("live/group/MANIFEST", 10);
    write("raft/group/current/log_inprogress_0", 1_000);
    write("raft/group/sm/1_20/MANIFEST", 5);
    Files.createLink(directory.resolve("raft/group/sm/1_20/000008.sst"), shared);

    assertThat(sizes()).isEqualTo(Map.of("state", 110.0, "log", 1_000.0, "snapshots", 5.0));
  }

  @Test
  void aNodeThatHasWrittenNothingYetTakesNothing() {
    assertThat(sizes()).isEqualTo(Map.of("state", 0.0, "log", 0.0, "snapshots", 0.0));
  }

  private Path write(String name, int bytes) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.write(file, new byte[bytes]);
  }

  private Map<String, Double> sizes() {
    return ((GaugeSnapshot) new DiskSizes(directory).collect())
        .getDataPoints().stream()
            .collect(
                Collectors.toMap(
                    point -> point.getLabels().get("part"), point -> point.getValue()));
  }
}
