package io.rialto.node.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.InMemoryTempDir;
import io.rialto.node.NodeCluster;
import io.rialto.node.ReleasedData;
import io.rialto.node.directory.Identity;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.store.Directories;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * {@code backup} against a real node in this process. The node was restored from the released
 * backup, so authentication is enabled and its storage format is 5.
 */
@Timeout(120)
@Tag("full")
class BackupServiceTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir(factory = InMemoryTempDir.class)
  static Path work;

  private static Path released;
  private static RaftNode node;
  private static NodeCluster cluster;
  private static String endpoint;

  private final StringWriter output = new StringWriter();

  @BeforeAll
  static void restoreAndStart() throws Exception {
    released = ReleasedData.unpack("backup.zip", work.resolve("released"));
    new RestoreTarget(work.resolve("data"))
        .fill(new TestFolder(released).restoration(), Moment.LATEST);
    Path directory = work.resolve("data/n1.2");
    Identity identity = Identity.in(directory).orElseThrow();
    cluster = NodeCluster.of(directory);
    cluster.start(identity.nodeId(), RecordedCluster.TRADING);
    node = cluster.node(identity.nodeId());
    endpoint = cluster.endpoint(identity.nodeId());
    await()
        .atMost(PATIENCE)
        .until(
            () ->
                node.monitor().ready()
                    && node.machine().withMachine(Chassis::clusterLife) == identity.life());
  }

  @AfterAll
  static void stop() throws Exception {
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  private int run(Map<String, String> environment, Path folder, String... options) {
    List<String> words = new ArrayList<>(List.of(folder.toString(), "--endpoints=" + endpoint));
    words.addAll(List.of(options));
    PrintWriter writer = new PrintWriter(output, true);
    return new CommandLine(new TakeCommand(environment))
        .setOut(writer)
        .setErr(writer)
        .execute(words.toArray(String[]::new));
  }

  private int asRoot(Path folder, String... options) {
    List<String> words = new ArrayList<>(List.of(options));
    words.add("--log-in=root");
    String password = Base64.getEncoder().encodeToString("correct horse battery".getBytes(UTF_8));
    return run(Map.of("RIALTO_BACKUP_PASSWORD", password), folder, words.toArray(String[]::new));
  }

  @Test
  void theNextBackupFetchesLostFilesAgain() throws IOException {
    Path folder = work.resolve("healed");
    assertThat(asRoot(folder)).as("%s", output).isZero();
    assertThat(asRoot(folder)).as("%s", output).isZero();
    Files.delete(Directories.inside(folder.resolve("log")).get(0));
    Files.writeString(Directories.inside(folder.resolve("files")).get(0), "rot");
    assertThat(asRoot(folder, "--verify")).isEqualTo(1);

    assertThat(asRoot(folder)).as("%s", output).isZero();

    assertThat(output.toString()).contains("nothing is lost");
    assertThat(asRoot(folder, "--verify")).as("%s", output).isZero();
  }

  @Test
  void aServiceThatNeverSucceedsRaisesAnAlarmUntilItsFolderIsForgotten() throws Exception {
    // As after every restore, its folder is the former cluster's.
    Thread service = new Thread(() -> asRoot(released, "--every=1h"), "backup-service");
    service.start();
    try {
      await().atMost(PATIENCE).until(() -> node.backups().alarm() != null);
    } finally {
      service.interrupt();
      service.join();
    }
    assertThat(output.toString()).contains("holds backups of another cluster");
    assertThat(node.backups().alarm()).contains("none has succeeded yet", released.toString());

    assertThat(run(Map.of(), released, "--forget")).isEqualTo(1);
    assertThat(output.toString()).contains("n1.2 (NOT_LOGGED_IN", "did not take it");

    assertThat(asRoot(released, "--forget")).as("%s", output).isZero();

    assertThat(node.backups().alarm()).isNull();
  }

  @Test
  void aServiceWhoseLoginHasEndedStopsAndSaysWhatToUse() {
    assertThat(run(Map.of("RIALTO_TOKEN", "ended"), work.resolve("ended"), "--every=1h"))
        .isEqualTo(1);

    assertThat(output.toString()).contains("NOT_LOGGED_IN", "--password-file");
  }
}
