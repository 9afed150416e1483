package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.store.Directories;
import io.rialto.node.store.SnapshotDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("P1")
@Tag("full")
class StateAheadOfLogTest {

  /** A new entry with an index that the database already has would never be applied. */
  @Test
  void aSingleNodeKeepsAppliedEntriesThatItsLogHasLost(@TempDir Path directory) throws Exception {
    try (InProcessCluster node = InProcessCluster.lone(directory)) {
      node.submit(1_000);
    }
    long applied = 0;
    try (InProcessCluster node = InProcessCluster.lone(directory)) {
      for (int tick = 0; tick < 5; tick++) {
        applied = node.submit(2_000).index();
      }
    }
    Path group = StoredReplica.group(directory, InProcessCluster.LONE_CLUSTER);
    // As after a kill, which takes no snapshot.
    Directories.deleteFully(new SnapshotDirectory(group.resolve("sm")).list().get(0).directory());
    for (LogSegment segment : LogSegment.in(group.resolve("current"))) {
      Files.delete(segment.file());
    }

    try (InProcessCluster node = InProcessCluster.lone(directory)) {
      assertThat(node.only().monitor().status().snapshotIndex()).isEqualTo(applied);
      assertThat(node.submit(3_000).index()).isGreaterThan(applied);
      assertThat(node.halts()).isEmpty();
    }
  }
}
