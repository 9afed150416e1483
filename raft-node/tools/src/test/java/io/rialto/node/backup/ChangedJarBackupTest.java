package io.rialto.node.backup;

import static io.rialto.node.plugged.Edition.jar;
import static io.rialto.node.plugged.Edition.pin;
import static io.rialto.node.raft.InProcessCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.node.NodeCluster;
import io.rialto.node.directory.Identity;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.PresentTerm;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.proto.log.ClusterLife;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Storage format 5 holds no jar, so a backup replays old log with the jar that it is given. */
@Tag("full")
class ChangedJarBackupTest {
  private static final String NEVER_STORED = "Class-Path: library.jar\n";
  private static final Plugged FIRST = Plugged.of(jar(Edition.First.class, 0, NEVER_STORED));
  private static final Plugged TIGHTER = Plugged.of(jar(Edition.Tighter.class, 0, NEVER_STORED));

  @TempDir Path directory;

  private final List<String> remarks = new ArrayList<>();

  @Test
  void backupsGoOnAfterACleanStopAndNameTheJar() throws Exception {
    Path data = directory.resolve("n1");
    Identity.claim(data, InProcessCluster.LONE_CLUSTER, "n1", true);
    try (InProcessCluster format5 = InProcessCluster.lone(data, RaftSettings.standard(), FIRST)) {
      PresentTerm.submit(
              format5.only().machine(),
              LogEntry.newBuilder()
                  .setFormatVersion(2)
                  .setLife(ClusterLife.newBuilder().setId(7).setFirstSession(1L << 40))
                  .setMachine("board")
                  .setMachineVersion(1)
                  .build())
          .join();
    }
    try (NodeCluster cluster = NodeCluster.of(data)) {
      cluster.start("n1", FIRST);
      backUp(cluster, FIRST);
      cluster.execute(pin("old sale"));
      cluster.stop("n1");
      cluster.start("n1", TIGHTER);

      backUp(cluster, TIGHTER);

      assertThat(remarks)
          .singleElement()
          .asString()
          .contains("jar " + TIGHTER.code().orElseThrow() + " answers the log differently");
      assertThat(cluster.node("n1").machine().standing().codeDigest()).isEmpty();
    }
  }

  private void backUp(NodeCluster cluster, Plugged machine) throws IOException {
    await().atMost(PATIENCE).until(() -> cluster.node("n1").monitor().ready());
    try (Nodes nodes = new Nodes(ClientOptions.of(List.of(cluster.endpoint("n1"))))) {
      BackupFolder folder = new BackupFolder(directory.resolve("backup"));
      new Backup(folder, machine, nodes, new FileChecks(), Clock.systemUTC(), remarks::add)
          .take(null);
    }
  }
}
