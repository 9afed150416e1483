package io.rialto.chaos.node;

import static io.rialto.chaos.promises.TrialCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.promises.TrialCluster;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What nodes log when an operator restarts them in turn. */
@Tag("full")
@Tag("suite-cluster")
class OrderlyStopIT {

  @Test
  void restartsUnderLoadLogTheirProgressAndNoError() throws Exception {
    try (TrialCluster cluster = TrialCluster.create("orderly-stop", 3)) {
      cluster.launchAll();
      cluster.deposit("n1");
      AtomicBoolean isOver = new AtomicBoolean();
      CompletableFuture<Void> load =
          CompletableFuture.runAsync(
              () -> {
                while (!isOver.get()) {
                  cluster.deposit("n1");
                }
              });
      try {
        cluster.makeLead("n2");
        restart(cluster, "n3");
        restart(cluster, "n2");
      } finally {
        isOver.set(true);
      }
      load.join();

      for (String node : cluster.nodes()) {
        assertThat(cluster.log(node))
            .doesNotContain(" ERROR ", "Exception", "\tat ", "abandoned", "Failed to recognize");
      }
    }
  }

  /** Also stops the node once while it starts. */
  private static void restart(TrialCluster cluster, String node) throws Exception {
    cluster.terminate(node);
    int stopped = cluster.log(node).length();
    cluster.processes().launch(node);
    soon().until(() -> cluster.log(node).indexOf("health at", stopped) >= 0);
    cluster.terminate(node);

    int stoppedAgain = cluster.log(node).length();
    cluster.processes().launch(node);
    soon().until(() -> cluster.log(node).indexOf("this node is ready", stoppedAgain) >= 0);
    assertThat(cluster.log(node).substring(stoppedAgain))
        .containsSubsequence("starting " + node, "health at", "entries to replay: ", "is ready");
  }
}
