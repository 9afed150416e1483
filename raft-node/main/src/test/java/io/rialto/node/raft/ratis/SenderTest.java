package io.rialto.node.raft.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.ratis.RaftSettings.UpkeepSettings;
import io.rialto.node.store.Directories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.util.ExitUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes whose regular heartbeats come too late to help. */
class SenderTest {
  private static final Duration TIMEOUT = InProcessCluster.PATIENCE.multipliedBy(5);
  private static final RaftSettings SETTINGS =
      new RaftSettings(TIMEOUT, TIMEOUT.multipliedBy(2), 1_000, 1 << 20, UpkeepSettings.standard());

  @TempDir Path directory;

  @Test
  void theLeaderWarnsOnceOfAFollowerThatReturnsWithLess() throws IOException {
    ExitUtils.disableSystemExit();
    PrintStream standardError = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try (InProcessCluster cluster = InProcessCluster.withOneCandidate(directory, SETTINGS)) {
      String follower = cluster.follower();
      cluster.awaitAgreementAt(cluster.add("alice", "before").index());
      cluster.stop(follower);
      Directories.deleteFully(cluster.directoryOf(follower));
      cluster.start(follower);
      long index = cluster.add("alice", "after").index();
      await()
          .atMost(InProcessCluster.PATIENCE)
          .until(
              () -> {
                cluster.tick();
                return cluster.node(follower).monitor().appliedIndex() >= index;
              });

      assertThat(log.toString(UTF_8))
          .containsOnlyOnce(" has lost entries ")
          .contains(follower + " has lost entries 0 to ");
    } finally {
      System.setErr(standardError);
    }
  }

  @Test
  void theLastEntriesOfABurstReachAndAreAppliedByEveryFollower() {
    ExitUtils.disableSystemExit();
    try (InProcessCluster cluster = InProcessCluster.withOneCandidate(directory, SETTINGS)) {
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
