package io.rialto.node;

import static io.rialto.node.raft.InProcessCluster.PATIENCE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.directory.Identity;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.lifecycle.StartException;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.raft.ratis.floor.VoteFloor;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("P1")
@Tag("full")
class RebuildFloorTest {
  @Test
  void anAutomaticRebuildStartsWithAVoteFloor(@TempDir Path work) throws Exception {
    try (NodeCluster cluster = new NodeCluster(work, "n1", "n2", "n3")) {
      cluster.startAll();
      long acknowledged = cluster.execute(TestNode.add("alice", 1)).getLogIndex();
      cluster.node("n3").machine().whenApplied(acknowledged).get(PATIENCE.toSeconds(), SECONDS);
      cluster.stop("n3");
      Path group = StoredReplica.group(cluster.directoryOf("n3"), cluster.clusterId());
      Files.writeString(group.resolve("current/raft-meta.conf"), "garbage");
      assertThatThrownBy(() -> cluster.start("n3")).hasCauseInstanceOf(StartException.class);
      assertThat(cluster.restarts).containsEntry("n3", "STORE");
      cluster.stop("n3");

      cluster.open("n3");
      assertThat(Identity.isUnused(cluster.directoryOf("n3"))).as("emptied").isTrue();
      // A leader would fill the log at once, which lifts the floor.
      cluster.stop("n1");
      cluster.stop("n2");
      cluster.launch("n3");
      cluster.awaitStart("n3");

      VoteFloor floor = cluster.node("n3").storage().voteFloor();
      assertThat(floor.isRefilling()).as("has a floor").isTrue();
      String index = floor.waits("n3").orElseThrow().replaceAll(".* up to entry (\\d+).*", "$1");
      assertThat(Long.parseLong(index)).isGreaterThan(acknowledged);

      cluster.start("n1");
      cluster.awaitReady();
      await().atMost(PATIENCE).until(() -> !floor.isRefilling());
    }
  }
}
