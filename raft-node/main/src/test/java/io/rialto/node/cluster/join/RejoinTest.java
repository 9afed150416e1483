package io.rialto.node.cluster.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.rialto.node.NodeCluster;
import io.rialto.node.directory.DataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with {@code --rejoin}, whose options are the same at every start. */
class RejoinTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  @TempDir Path folder;

  @Test
  void theyBootstrapOnceOnASignalAndThenOnlyReplaceSingleDirectories() throws IOException {
    try (NodeCluster cluster = new NodeCluster(folder, IDS.toArray(String[]::new))) {
      cluster.editOptions(option -> option.replace("--bootstrap", "--rejoin"));
      signal("n1");
      IDS.forEach(id -> launch(cluster, id));

      // The operator was interrupted after the first member.
      cluster.awaitStart("n1");
      awaitRefusal(cluster, "n2");
      awaitRefusal(cluster, "n3");
      cluster.stop("n1");
      launch(cluster, "n1");
      signal("n2");
      cluster.awaitReady();
      long incarnation = cluster.status("n1").getClusterLife();

      cluster.stop("n2");
      lose("n2");
      launch(cluster, "n2");
      cluster.awaitReady();
      assertThat(cluster.status("n2").getClusterLife()).isNotZero().isEqualTo(incarnation);
      assertThat(IDS).allSatisfy(id -> assertThat(signalOf(id)).doesNotExist());

      cluster.stopAll();
      for (String id : IDS) {
        lose(id);
        launch(cluster, id);
      }
      IDS.forEach(id -> awaitRefusal(cluster, id));
      assertThat(cluster.halts).isEmpty();
    }
  }

  private static void launch(NodeCluster cluster, String id) {
    cluster.open(id);
    cluster.launch(id);
  }

  private void awaitRefusal(NodeCluster cluster, String id) {
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(cluster.status(id).toString())
                    .contains("begins no cluster by itself", signalOf(id).toString()));
  }

  private void signal(String id) throws IOException {
    Files.createDirectories(folder.resolve(id));
    Files.createFile(signalOf(id));
  }

  private Path signalOf(String id) {
    return DataFile.BOOTSTRAP_SIGNAL.in(folder.resolve(id));
  }

  private void lose(String id) throws IOException {
    MoreFiles.deleteRecursively(folder.resolve(id), RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
