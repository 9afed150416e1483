package io.rialto.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.admin.cluster.ClusterPlan;
import io.rialto.admin.cluster.MemberChanges;
import io.rialto.admin.cluster.NodeOrders;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.chaos.BuiltPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The cluster has committed a removal, but the command died before it wrote {@code cluster.json}.
 */
@Tag("full")
@Tag("suite-cluster")
class InterruptedRemovalIT {

  @Test
  void repeatingItOrStartingTheClusterCompletesIt() throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "removal-");
    ProcessCluster cluster =
        ProcessCluster.create(
            new ClusterPlan(folder, folder, 3, 0, 1, true), BuiltPrograms.find(), line -> {});
    try {
      cluster.startNodes();
      removeInTheLogOnly(cluster, "n3");
      new MemberChanges(cluster).remove("n3", true);
      assertThat(cluster.nodes()).containsExactly("n1", "n2");

      removeInTheLogOnly(cluster, "n2");
      await().untilAsserted(() -> assertThat(cluster.exitCode("n2")).contains(38));
      // As if it had been killed before it learned what its log says.
      Files.delete(folder.resolve("n2/REMOVED"));
      cluster.kill("n1");
      cluster.startNodes();
      assertThat(cluster.nodes()).containsExactly("n1");

      assertANewcomerThatDiedWithAVoteIsKept(cluster);
    } finally {
      cluster.stopByForce();
    }
  }

  /** Forgetting it would leave one of two voters, and no way to start the other. */
  private static void assertANewcomerThatDiedWithAVoteIsKept(ProcessCluster cluster)
      throws IOException, InterruptedException {
    MemberChanges members = new MemberChanges(cluster);
    String id = members.add(Optional.empty());
    cluster.kill(id);

    assertThatThrownBy(() -> members.takeBack(id, Duration.ofSeconds(2)))
        .hasMessageContaining("nothing is committed without it");

    cluster.launch(id);
    cluster.awaitReady(id);
    members.takeBack(id, Duration.ofMinutes(2));
    assertThat(cluster.nodes()).containsExactly("n1");
  }

  private static void removeInTheLogOnly(ProcessCluster cluster, String id)
      throws IOException, InterruptedException {
    try (NodeOrders orders = new NodeOrders(cluster.file())) {
      orders.removeMember(id, true);
    }
    await().atMost(Duration.ofMinutes(2)).until(() -> !cluster.isRunning(id));
  }
}
