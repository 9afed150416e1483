package io.rialto.node.raft;

import static io.rialto.node.raft.InProcessCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.ratis.RaftSettings.UpkeepSettings;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.proto.log.HashReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.util.ExitUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes, which keep no log behind their snapshots. */
@Tag("P3")
@Tag("full")
class DisputedClusterTest {
  private static final RaftSettings SETTINGS =
      new RaftSettings(
          Duration.ofMillis(800),
          Duration.ofMillis(1600),
          0,
          2_048,
          UpkeepSettings.standard().withSnapshotEntries(20));

  @TempDir private Path directory;

  @Test
  void aDisputeOutlastsItsLogAndAVoterThatInstallsASnapshotReportsNothing() throws Exception {
    ExitUtils.disableSystemExit();
    try (InProcessCluster cluster = new InProcessCluster(directory, SETTINGS)) {
      cluster.awaitAgreementAt(cluster.add("alice", "before").index());
      String away = cluster.follower();
      cluster.stop(away);
      cluster.corrupt(cluster.leader());
      long index = cluster.add("alice", "differs").index();
      cluster.awaitAgreementAt(index);
      cluster.corrupt("");
      cluster.reportHashes(index);
      String honest = cluster.follower();
      HashDispute dispute = cluster.node(honest).machine().dispute().orElseThrow();
      for (String id : cluster.ids()) {
        purgePast(cluster, id, index + 10);
      }

      cluster.start(away);
      cluster.awaitAgreementAt(cluster.add("alice", "copied").index());
      cluster.stop(honest);
      cluster.start(honest);
      long later = entryThatAllHaveApplied(cluster);

      assertThat(cluster.node(away).monitor().snapshotFigures().installed()).isPositive();
      List<HashReport> reports =
          cluster.node(away).machine().reportsWith(HashReport.getDefaultInstance());
      assertThat(reports).isEmpty();
      cluster.reportHashes(later);
      assertThat(cluster.halts()).as("even if it did report").isEmpty();
      assertThat(cluster.node(honest).machine().dispute()).contains(dispute);
    }
  }

  /** A node that catches up by a snapshot has no hash for the entries that it skips. */
  private static long entryThatAllHaveApplied(InProcessCluster cluster) {
    return await()
        .atMost(PATIENCE)
        .until(
            () -> {
              long index = cluster.add("alice", "later").index();
              cluster.awaitAgreementAt(index);
              return index;
            },
            index ->
                cluster.running().stream().allMatch(node -> node.monitor().hashAt(index) != null));
  }

  private static void purgePast(InProcessCluster cluster, String id, long index) {
    RaftNode node = cluster.node(id);
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(10))
        .until(
            () -> {
              cluster.tick();
              return node.monitor().status().logStartIndex() > index;
            });
  }
}
