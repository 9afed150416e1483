package io.rialto.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
  void aClusterPrefersC1UntilAMemberIsStartedWithOtherCompilers() throws IOException {
    ClusterPlan plan = new ClusterPlan(work, work, 3, 1, 1, false);
    assertThat(plan.nodeRuntime().prefersC1()).isFalse();
    ProcessCluster.create(plan.preferringC1(), null, line -> {});

    assertThat(prefersC1AfterLaunch("n1", "-Xmx2g")).isTrue();
    assertThat(prefersC1AfterLaunch("n1", "-XX:TieredStopAtLevel=1")).isTrue();
    assertThat(prefersC1AfterLaunch("n2", "-XX:TieredStopAtLevel=4")).isFalse();
    assertThat(prefersC1AfterLaunch("n3", "-Xmx2g")).isFalse();
  }

  /** The node's program is {@code true}, which ends at once. */
  private boolean prefersC1AfterLaunch(String node, String option) throws IOException {
    Path jar = work.resolve("node.jar");
    Programs programs =
        new Programs(work, jar, jar, new JavaRuntime("true", work, List.of(option)));
    ProcessCluster.open(work, programs, line -> {}).launch(node);
    return ProcessCluster.open(work, null, line -> {}).prefersC1();
  }

  @Test
  void aCustomStateMachineHasOnlyThosePriceProcessesThatAnEarlierReleaseLeftRunning()
      throws IOException {
    ClusterPlan plan =
        new ClusterPlan(work, work, 1, 1, 1, false).withMachine(Optional.of(work.resolve("a.jar")));
    ProcessCluster created = ProcessCluster.create(plan, null, line -> {});
    assertThat(created.members()).containsExactly("n1");

    Process proxy = new ProcessBuilder("cat").start();
    try {
      ProcessLedger.load(work, created.file())
          .with(ProcessCluster.QUOTE_PROXY, ProcessMark.of(proxy.toHandle()))
          .save(work);
      ProcessCluster cluster = ProcessCluster.open(work, null, line -> {});
      assertThat(cluster.running()).containsExactly(ProcessCluster.QUOTE_PROXY);

      cluster.stop();

      assertThat(proxy.onExit()).succeedsWithin(Duration.ofMinutes(1));
      assertThat(cluster.members()).containsExactly("n1");
    } finally {
      proxy.destroyForcibly();
    }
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
