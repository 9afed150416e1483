package io.rialto.chaos.node;

import static io.rialto.chaos.node.HealthPages.awaitReason;
import static io.rialto.chaos.promises.TrialCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.promises.TrialCluster;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Real processes that are started on empty directories by the command line of their first start.
 */
class EmptyDirectoriesIT {
  private TrialCluster cluster;

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  @Tag("P1")
  @Tag("full")
  @Test
  void aMajorityThatLostItsDisksWaitsForThemAndNothingIsForgotten() throws Exception {
    cluster = TrialCluster.create("empty", 3);
    cluster.launchAll();
    cluster.deposit("n1");
    awaitAllReady();
    cluster.kill("n1", "n2", "n3");
    Path disk = cluster.directory().resolve("disk-of-n1");
    Files.move(cluster.directory().resolve("n1"), disk);
    Files.move(cluster.directory().resolve("n2"), cluster.directory().resolve("lost"));

    cluster.launchAll();

    String whoseDataIsMissing = "n3 holds data of this cluster, n1 and n2 hold none";
    for (String node : cluster.nodes()) {
      awaitReason(cluster, node, whoseDataIsMissing);
      NodeStatus status = cluster.status(node);
      assertThat(status.getLeaderId()).isEmpty();
      assertThat(status.getWaits()).contains(whoseDataIsMissing, "put its directory or disk back");
      soon().until(() -> cluster.log(node).contains(whoseDataIsMissing));
    }

    cluster.kill("n1");
    Files.move(cluster.directory().resolve("n1"), cluster.directory().resolve("never-used"));
    Files.move(disk, cluster.directory().resolve("n1"));
    cluster.launch("n1");

    assertThat(cluster.depositedCents("n1")).isEqualTo(100);
    cluster.deposit("n2");
    assertThat(cluster.depositedCents("n3")).isEqualTo(200);
    awaitAllReady();
  }

  @Tag("full")
  @Test
  void aNodeThatDiedInItsBirthTakesPartInTheNextTry() throws Exception {
    cluster = TrialCluster.create("empty", 3);
    cluster.launch("n1", "--without=n2,n3");
    awaitReason(cluster, "n1", "no leader is known");
    cluster.kill("n1");

    cluster.launch("n1");
    awaitReason(cluster, "n1", "no leader is known");
    cluster.launch("n2");
    awaitReason(cluster, "n2", "waiting for n3");
    cluster.launch("n3");

    cluster.deposit("n2");
    cluster.deposit("n3");
  }

  @Tag("P1")
  @Tag("full")
  @Test
  void oneOfTwoVotersIsRebuiltByHandWhileThereIsNoLeader() throws Exception {
    cluster = TrialCluster.create("empty", 2);
    cluster.launchAll();
    cluster.deposit("n1");
    cluster.kill("n2");
    awaitReason(cluster, "n1", "no leader is known");
    Files.move(cluster.directory().resolve("n2"), cluster.directory().resolve("lost"));

    cluster.launch("n2");

    cluster.deposit("n2");
    assertThat(cluster.depositedCents("n2")).isEqualTo(200);
  }

  private void awaitAllReady() {
    soon().until(() -> cluster.nodes().stream().allMatch(node -> cluster.status(node).getReady()));
  }
}
