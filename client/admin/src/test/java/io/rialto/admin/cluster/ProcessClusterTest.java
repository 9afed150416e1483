package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessClusterTest {
  @TempDir private Path work;

  @Test
  void theFoldersOfANewClusterArePrivateToTheirOwner() throws IOException {
    ClusterPlan plan =
        new ClusterPlan(work.resolve("a/cluster"), work.resolve("data"), 1, 1, 1, false);

    ProcessCluster.create(plan, null, line -> {});

    for (Path folder : List.of(plan.directory(), plan.data())) {
      assertThat(Files.getPosixFilePermissions(folder))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
  }
}
