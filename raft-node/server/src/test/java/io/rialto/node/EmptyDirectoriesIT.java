package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Real processes that are started on empty directories by the command line of their first start.
 */
class EmptyDirectoriesIT {
  private Path directory;
  private NodeProcesses nodes;

  @BeforeEach
  void prepare() throws IOException {
    directory = NodeProcesses.directory("empty");
    nodes = new NodeProcesses(directory, NodeProcesses.NO_ENVIRONMENT);
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Tag("P1")
  @Tag("full")
  @Test
  void aMajorityThatLostItsDisksWaitsForThemAndNothingIsForgotten() throws Exception {
    nodes.startAll();
    nodes.awaitAdded("n1", "before");
    awaitAllReady();
    for (String node : NodeProcesses.IDS) {
      kill(node);
    }
    Path disk = directory.resolve("disk-of-n1");
    Files.move(directory.resolve("n1"), disk);
    Files.move(directory.resolve("n2"), directory.resolve("lost"));

    nodes.startAll();

    String whoseDataIsMissing = "n3 holds data of this cluster, n1 and n2 hold none";
    for (String node : NodeProcesses.IDS) {
      awaitReason(node, whoseDataIsMissing);
      NodeStatus status = nodes.status(node);
      assertThat(status.getLeaderId()).isEmpty();
      assertThat(status.getWaits()).contains(whoseDataIsMissing, "put its directory or disk back");
      await()
          .atMost(NodeProcesses.PATIENCE)
          .until(() -> Files.readString(nodes.log(node)).contains(whoseDataIsMissing));
    }

    kill("n1");
    Files.move(directory.resolve("n1"), directory.resolve("never-used"));
    Files.move(disk, directory.resolve("n1"));
    nodes.start("n1");

    assertThat(nodes.awaitCashCents("n1")).isEqualTo(100);
    nodes.awaitAdded("n2", "after");
    assertThat(nodes.awaitCashCents("n3")).isEqualTo(200);
    awaitAllReady();
  }

  @Tag("full")
  @Test
  void aNodeThatDiedInItsBirthTakesPartInTheNextTry() throws Exception {
    nodes.start("n1", "--without=n2,n3");
    awaitReason("n1", "no leader is known");
    kill("n1");

    nodes.start("n1");
    awaitReason("n1", "no leader is known");
    nodes.start("n2");
    awaitReason("n2", "waiting for n3");
    nodes.start("n3");

    nodes.awaitAdded("n2", "born");
    nodes.awaitAdded("n3", "all-of-them");
  }

  @Tag("P1")
  @Tag("full")
  @Test
  void oneOfTwoVotersIsRebuiltByHandWhileThereIsNoLeader() throws Exception {
    nodes.setMembers("n1", "n2");
    nodes.start("n1");
    nodes.start("n2");
    nodes.awaitAdded("n1", "before");
    kill("n2");
    awaitReason("n1", "no leader is known");
    Files.move(directory.resolve("n2"), directory.resolve("lost"));

    nodes.start("n2");

    nodes.awaitAdded("n2", "after");
    assertThat(nodes.awaitCashCents("n2")).isEqualTo(200);
  }

  private void kill(String node) {
    nodes.process(node).destroyForcibly().onExit().join();
  }

  private void awaitAllReady() {
    await()
        .atMost(NodeProcesses.PATIENCE)
        .ignoreException(StatusRuntimeException.class)
        .until(() -> NodeProcesses.IDS.stream().allMatch(node -> nodes.status(node).getReady()));
  }

  private void awaitReason(String node, String reason) {
    await()
        .atMost(NodeProcesses.PATIENCE)
        .pollInterval(Duration.ofMillis(50))
        .until(() -> nodes.readyReasons(node), reasons -> reasons.contains(reason));
  }
}
