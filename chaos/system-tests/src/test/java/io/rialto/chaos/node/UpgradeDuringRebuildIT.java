package io.rialto.chaos.node;

import static io.rialto.chaos.node.HealthPages.awaitReason;
import static io.rialto.chaos.promises.TrialCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.BuiltPrograms;
import io.rialto.chaos.Releases;
import io.rialto.chaos.promises.TrialCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One node changes its version in the middle of a rebuild. The other two run 0.2.0. */
@Tag("P1")
@Tag("full")
@Tag("suite-repair")
class UpgradeDuringRebuildIT {
  private static final String RELEASE = "16ac20f";

  @Test
  void theRebuildGetsAFloorAtTheUpgradeAndKeepsItThroughARollback() throws Exception {
    Programs release = Releases.build(RELEASE);
    try (TrialCluster cluster = Damage.newCluster(3)) {
      Path mark = cluster.directory().resolve("n2/REBUILDING");
      for (String node : cluster.nodes()) {
        cluster.launch(release, node);
      }
      cluster.deposit("n2");
      cluster.awaitSameHash();
      cluster.kill("n2");
      Files.writeString(
          Damage.files(cluster, "n2", "raft/*/current/raft-meta").get(0),
          "x",
          StandardOpenOption.APPEND);
      cluster.launch(release, "n2");
      awaitAtOnce(() -> Files.exists(mark));
      cluster.kill("n2");
      cluster.deposit("n1");
      cluster.kill("n3");

      cluster.launch(BuiltPrograms.find(), "n2");
      awaitReason(cluster, "n2", "version 0.2.0 began this node's rebuild");
      cluster.launch(release, "n3");
      awaitAtOnce(() -> Files.readString(mark).contains("term="));
      cluster.kill("n1");
      cluster.kill("n3");
      awaitReason(cluster, "n2", "n2 started empty");

      cluster.kill("n2");
      cluster.launch(release, "n2");
      awaitReason(cluster, "n2", "n2 may have lost entries");

      // The only election needs the vote of n2.
      cluster.kill("n2");
      cluster.launch(BuiltPrograms.find(), "n2");
      cluster.launch(release, "n1");
      cluster.assertNothingLost("n1");
      cluster.launch(release, "n3");
      Damage.awaitWhole(cluster, "n2");
      assertThat(Damage.files(cluster, "n2", "kept-*/1/raft")).hasSize(1);
    }
  }

  /** The node takes far longer than one interval to start Ratis. */
  private static void awaitAtOnce(Callable<Boolean> condition) {
    soon().pollInterval(Duration.ofMillis(2)).until(condition);
  }
}
