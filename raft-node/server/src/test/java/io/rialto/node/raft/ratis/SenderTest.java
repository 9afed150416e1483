package io.rialto.node.raft.ratis;

import static org.awaitility.Awaitility.await;

import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.RaftSettings;
import io.rialto.node.raft.RaftSettings.UpkeepSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.util.ExitUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes whose regular heartbeats come too late to help. */
class SenderTest {
  private static final Duration TIMEOUT = InProcessCluster.PATIENCE.multipliedBy(5);

  @TempDir Path directory;

  @Test
  void theLastEntriesOfABurstReachAndAreAppliedByEveryFollower() {
    ExitUtils.disableSystemExit();
    RaftSettings settings =
        new RaftSettings(
            TIMEOUT, TIMEOUT.multipliedBy(2), 1_000, 1 << 20, UpkeepSettings.standard());
    try (InProcessCluster cluster = InProcessCluster.withOneCandidate(directory, settings)) {
      for (int burst = 0; burst < 3; burst++) {
        long last = 0;
        for (int entry = 0; entry < 10; entry++) {
          last = cluster.add("alice", burst + "-" + entry).index();
        }
        long index = last;
        await()
            .atMost(InProcessCluster.PATIENCE)
            .until(
                () ->
                    cluster.running().stream()
                        .allMatch(node -> node.monitor().appliedIndex() >= index));
      }
    }
  }
}
