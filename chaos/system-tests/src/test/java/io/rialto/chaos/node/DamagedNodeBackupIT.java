package io.rialto.chaos.node;

import static io.rialto.chaos.promises.TrialCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.promises.TrialCluster;
import io.rialto.node.FileFault;
import io.rialto.node.backup.BackupMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups of real processes, one of which has a damaged snapshot. */
@Tag("P7")
@Tag("full")
class DamagedNodeBackupIT {
  private static final int KEPT_ENTRIES = 50;

  private TrialCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = Damage.newCluster(3, KEPT_ENTRIES);
    cluster.launchAll();
    cluster.deposit("n1");
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  @Test
  void aBackupNamesADamagedNodeUsesAnotherAndHasTheFirstRepaired() throws IOException {
    String node = cluster.follower();
    Damage.snapshot(cluster, node);
    FileFault.FLIP.hit(newest(node, "MANIFEST-*[0-9]"));
    int logged = cluster.log(node).length();

    assertThat(backUp(node, "first")).contains("skipped " + node);

    soon().until(() -> cluster.log(node).substring(logged).contains("the damage is repaired"));
    FileFault.FLIP.hit(newest(node, "*.sst"));

    assertThat(backUp(node, "second")).contains("skipped " + node).doesNotContain("rialto-work");

    soon().until(() -> cluster.log(node).substring(logged).contains("the repair is verified"));
    Damage.awaitWhole(cluster, node);
  }

  private String backUp(String node, String folder) {
    StringWriter said = new StringWriter();
    int exitCode =
        BackupMain.commandLine()
            .setOut(new PrintWriter(said))
            .setErr(new PrintWriter(said))
            .execute(
                "backup",
                cluster.directory().resolve(folder).toString(),
                "--endpoints=" + cluster.endpoint(node));
    assertThat(exitCode).as(said.toString()).isZero();
    return said.toString();
  }

  private Path newest(String node, String snapshotFile) {
    List<Path> files = Damage.files(cluster, node, "raft/*/sm/*/" + snapshotFile);
    return files.get(files.size() - 1);
  }
}
