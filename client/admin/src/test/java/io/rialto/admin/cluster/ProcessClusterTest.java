package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
  void aStoppedClusterAllowsAnEmptyDirectoryOnlyToTheNodeThatIsNamed() throws IOException {
    Path directory = work.resolve("cluster");
    ClusterPlan plan = new ClusterPlan(directory, directory, 3, 1, 1, false);
    ProcessCluster created = ProcessCluster.create(plan, null, line -> {});
    ProcessLedger.load(directory, created.file()).afterBootstrap().save(directory);
    ProcessCluster cluster = ProcessCluster.open(directory, null, line -> {});

    cluster.allowEmpty("n2");

    assertThat(cluster.nodes()).filteredOn(cluster::mayBeEmpty).containsExactly("n2");
    assertThatThrownBy(() -> cluster.allowEmpty("n4"))
        .hasMessage("n4 is no node; there are n1, n2, n3");
  }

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
