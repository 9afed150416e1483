package io.rialto.node;

import static io.rialto.node.DamagedCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One node changes its version in the middle of a rebuild. The other two run 0.2.0. */
@Tag("P1")
@Tag("full")
class UpgradeDuringRebuildIT {
  private static final String RELEASE = "16ac20f";
  private static final int EXIT_NO_HISTORY = 3;

  @Test
  void theRebuildGetsAFloorAtTheUpgradeAndKeepsItThroughARollback() throws Exception {
    List<String> release = release();
    try (DamagedCluster cluster = new DamagedCluster()) {
      NodeProcesses nodes = cluster.nodes;
      Path mark = cluster.directory.resolve("n2/REBUILDING");
      for (String node : NodeProcesses.IDS) {
        nodes.startFrom(release, node);
      }
      cluster.deposit("n2");
      nodes.awaitSameHash();
      cluster.kill("n2");
      Files.writeString(
          cluster.files("n2", "raft/*/current/raft-meta").get(0), "x", StandardOpenOption.APPEND);
      nodes.startFrom(release, "n2");
      awaitAtOnce(() -> Files.exists(mark));
      cluster.kill("n2");
      cluster.deposit("n1");
      cluster.kill("n3");

      nodes.start("n2");
      awaitReason(nodes, "version 0.2.0 began this node's rebuild");
      nodes.startFrom(release, "n3");
      awaitAtOnce(() -> Files.readString(mark).contains("term="));
      cluster.kill("n1");
      cluster.kill("n3");
      awaitReason(nodes, "n2 started empty");

      cluster.kill("n2");
      nodes.startFrom(release, "n2");
      awaitReason(nodes, "n2 may have lost entries");

      // The only election needs the vote of n2.
      cluster.kill("n2");
      nodes.start("n2");
      nodes.startFrom(release, "n1");
      cluster.assertNothingLost("n1");
      nodes.startFrom(release, "n3");
      cluster.awaitWhole("n2");
      assertThat(cluster.files("n2", "kept-*/1/raft")).hasSize(1);
    }
  }

  /** The node takes far longer than one interval to start Ratis. */
  private static void awaitAtOnce(Callable<Boolean> condition) {
    soon().pollInterval(Duration.ofMillis(2)).until(condition);
  }

  /** The health port closes for a moment when the repair ends. */
  private static void awaitReason(NodeProcesses nodes, String reason) {
    soon()
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> nodes.readyReasons("n2"), reasons -> reasons.contains(reason));
  }

  private static List<String> release() throws IOException, InterruptedException {
    Path root = Path.of("../..").toRealPath();
    Process build =
        new ProcessBuilder(root.resolve(".ci/build-release").toString(), RELEASE)
            .redirectErrorStream(true)
            .start();
    String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assumeFalse(build.waitFor() == EXIT_NO_HISTORY, output);
    assertThat(build.exitValue()).as(output).isZero();
    Path jar = root.resolve("target/releases/" + RELEASE + "/programs/raft-node.jar");
    return List.of("-cp", jar.toString(), NodeMain.class.getName());
  }
}
