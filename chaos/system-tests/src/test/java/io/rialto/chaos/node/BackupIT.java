package io.rialto.chaos.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.promises.TrialCluster;
import io.rialto.node.backup.BackupMain;
import io.rialto.node.store.Directories;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All disks are gone, and a folder with backups is left. */
@Tag("P1")
@Tag("full")
class BackupIT {
  private static final Pattern INDEX = Pattern.compile("log index (\\d+)");

  private Path directory;
  private Path folder;

  private record Said(int exitCode, String text) {}

  @BeforeEach
  void prepare() throws IOException {
    directory = TrialCluster.newDirectory("backup");
    folder = directory.resolve("backups");
  }

  @Test
  void anyMomentOfTheBackupComesBackAsANewLifeOfTheCluster() throws Exception {
    Path former;
    long formerLife;
    String formerGroup;
    long first;
    try (TrialCluster cluster = TrialCluster.create("backed-up", 3, "--log-entries-kept=0")) {
      former = cluster.directory();
      cluster.launchAll();
      cluster.deposit("n1");
      assertThat(Files.getPosixFilePermissions(former.resolve("n1")))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
      formerLife = cluster.status("n1").getClusterLife();
      formerGroup = cluster.status("n1").getGroupId();
      first = index(backUp(cluster));
      cluster.deposit("n1");
      for (String node : cluster.nodes()) {
        cluster.node(node).takeSnapshot();
      }
      cluster.deposit("n1");
      assertThat(index(backUp(cluster))).isGreaterThan(first);
    }
    Directories.deleteFully(former);

    assertThat(restore(directory.resolve("early"), "--at=1").text()).contains("no backup holds");
    Said latest = restore(directory.resolve("latest"));
    assertThat(latest.exitCode()).as(latest.text()).isZero();
    Said earlier = restore(directory.resolve("restored"), "--at=" + first);
    assertThat(earlier.exitCode()).as(earlier.text()).isZero();

    assertThat(cashCents(directory.resolve("latest"), latest)).isEqualTo(300);
    try (TrialCluster cluster = restored(directory.resolve("restored"), earlier)) {
      cluster.launchAll();
      assertThat(cluster.depositedCents("n1")).isEqualTo(100);
      cluster.deposit("n2");
      cluster.awaitSameHash();
      assertThat(cluster.status("n1").getClusterLife()).isNotZero().isNotEqualTo(formerLife);
      assertThat(cluster.status("n1").getGroupId()).isNotEqualTo(formerGroup);
    }
  }

  private static long cashCents(Path data, Said restored) throws Exception {
    try (TrialCluster cluster = restored(data, restored)) {
      cluster.launchAll();
      return cluster.depositedCents("n1");
    }
  }

  private static TrialCluster restored(Path data, Said restored) throws IOException {
    TrialCluster cluster = TrialCluster.around(data);
    assertThat(restored.text())
        .contains("cluster id " + cluster.processes().file().clusterId() + ",");
    assertThat(cluster.nodes()).containsExactly("n1", "n2", "n3");
    return cluster;
  }

  private Said backUp(TrialCluster cluster) {
    Said said = run("backup", folder.toString(), "--endpoints=" + cluster.endpoint("n2"));
    assertThat(said.exitCode()).as(said.text()).isZero();
    return said;
  }

  private static long index(Said said) {
    Matcher index = INDEX.matcher(said.text());
    assertThat(index.find()).as(said.text()).isTrue();
    return Long.parseLong(index.group(1));
  }

  private Said restore(Path data, String... options) {
    List<String> words = new ArrayList<>(List.of("restore", folder.toString(), "--data=" + data));
    words.addAll(List.of(options));
    return run(words.toArray(String[]::new));
  }

  private static Said run(String... arguments) {
    StringWriter said = new StringWriter();
    int exitCode =
        BackupMain.commandLine()
            .setOut(new PrintWriter(said))
            .setErr(new PrintWriter(said))
            .execute(arguments);
    return new Said(exitCode, said.toString());
  }
}
