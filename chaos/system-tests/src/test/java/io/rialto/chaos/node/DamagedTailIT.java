package io.rialto.chaos.node;

import static io.rialto.chaos.node.HealthPages.readyReasons;
import static io.rialto.chaos.promises.TrialCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.promises.TrialCluster;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.raft.ratis.StoredReplica;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an operator sees when a log has lost its tail, on real processes. */
@Tag("P1")
class DamagedTailIT {

  @Tag("full")
  @Test
  void aNodeWithoutItsNewestSegmentSaysWhomItWaitsForUntilItIsOverridden() throws Exception {
    try (TrialCluster cluster = TrialCluster.create("tail", 3)) {
      cluster.launchAll();
      cluster.deposit("n1");
      cluster.awaitSameHash();
      cluster.kill("n1", "n2", "n3");
      List<LogSegment> segments =
          LogSegment.in(
              StoredReplica.group(
                      cluster.directory().resolve("n2"), cluster.processes().file().clusterId())
                  .resolve("current"));
      Files.delete(segments.get(segments.size() - 1).file());

      cluster.launch("n3");
      cluster.launch("n2");

      soon()
          .until(
              () -> cluster.status("n2").getWaits(), waits -> waits.contains("or for n1 to start"));
      assertThat(readyReasons(cluster, "n2"))
          .contains("no leader is known", "can lose acknowledged commands");

      cluster.kill("n2");
      cluster.launch("n2", "--risk-data-loss-without=n1");

      assertThat(cluster.depositedCents("n3")).isEqualTo(100);
      soon().until(() -> cluster.status("n2").getReady());
    }
  }
}
