package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;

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
  private static final Pattern CLUSTER = Pattern.compile("cluster id (\\S+),");

  private Path directory;
  private Path folder;

  private record Said(int exitCode, String text) {}

  @BeforeEach
  void prepare() throws IOException {
    directory = NodeProcesses.directory("backup");
    folder = directory.resolve("backups");
  }

  @Test
  void anyMomentOfTheBackupComesBackAsANewLifeOfTheCluster() throws Exception {
    Path former = Files.createDirectory(directory.resolve("former"));
    long formerLife;
    String formerGroup;
    long first;
    try (NodeProcesses nodes =
        new NodeProcesses(former, NodeProcesses.NO_ENVIRONMENT, "--log-entries-kept=0")) {
      nodes.startAll();
      nodes.awaitAdded("n1", "one");
      assertThat(Files.getPosixFilePermissions(former.resolve("n1")))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
      formerLife = nodes.status("n1").getClusterLife();
      formerGroup = nodes.status("n1").getGroupId();
      first = index(backUp(nodes));
      nodes.awaitAdded("n1", "two");
      for (String node : NodeProcesses.IDS) {
        nodes.ask(
            node,
            calls ->
                calls.takeSnapshot(
                    io.rialto.proto.cluster.TakeSnapshotRequest.getDefaultInstance()));
      }
      nodes.awaitAdded("n1", "three");
      assertThat(index(backUp(nodes))).isGreaterThan(first);
    }
    Directories.deleteFully(former);

    assertThat(restore(directory.resolve("early"), "--at=1").text()).contains("no backup holds");
    Said latest = restore(directory.resolve("latest"));
    assertThat(latest.exitCode()).as(latest.text()).isZero();
    Said earlier = restore(directory.resolve("restored"), "--at=" + first);
    assertThat(earlier.exitCode()).as(earlier.text()).isZero();

    assertThat(cashCents(directory.resolve("latest"), latest)).isEqualTo(300);
    try (NodeProcesses nodes = nodes(directory.resolve("restored"), earlier)) {
      nodes.startAll();
      assertThat(nodes.awaitCashCents("n1")).isEqualTo(100);
      nodes.awaitAdded("n2", "after");
      nodes.awaitSameHash();
      assertThat(nodes.status("n1").getClusterLife()).isNotZero().isNotEqualTo(formerLife);
      assertThat(nodes.status("n1").getGroupId()).isNotEqualTo(formerGroup);
    }
  }

  private static long cashCents(Path data, Said restored) throws Exception {
    try (NodeProcesses nodes = nodes(data, restored)) {
      nodes.startAll();
      return nodes.awaitCashCents("n1");
    }
  }

  private static NodeProcesses nodes(Path data, Said restored) throws IOException {
    Matcher cluster = CLUSTER.matcher(restored.text());
    assertThat(cluster.find()).as(restored.text()).isTrue();
    return new NodeProcesses(
        data, NodeProcesses.NO_ENVIRONMENT, "--cluster-id=" + cluster.group(1));
  }

  private Said backUp(NodeProcesses nodes) {
    Said said = run("backup", folder.toString(), "--endpoints=" + nodes.serviceAddress("n2"));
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
