package io.rialto.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.node.NodeCluster;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.offline.TestDisk;
import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup of a real node that has archived its audit log. */
@Tag("full")
class ArchivedBackupTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir Path work;

  @Test
  void aBackupWhoseArchivedObjectIsGoneFailsVerification() throws IOException {
    try (NodeCluster cluster = new NodeCluster(work, "n1")) {
      cluster.start("n1");
      long added = cluster.execute(TestNode.add("alice", 1)).getLogIndex();
      startArchiving(cluster.endpoint("n1"));
      await()
          .atMost(PATIENCE)
          .until(() -> cluster.ingress("n1").archive().state().watermark() >= added);
      assertThat(backup("--endpoints", cluster.endpoint("n1")).exitCode()).isZero();
    }
    assertThat(backup("--verify", "--json").exitCode()).isZero();

    Path object = oldestEvents();
    Files.delete(object);
    TestDisk.Said without = backup("--verify", "--json");

    assertThat(without.exitCode()).as(without.text()).isOne();
    assertThat(without.text()).contains(object + " is missing");
  }

  private void startArchiving(String endpoint) {
    ArchivePolicy policy =
        ArchivePolicy.newBuilder()
            .setTo(work.resolve("archive").toString())
            .setAfterMillis(1_000)
            .build();
    try (RialtoClient client =
        RialtoClient.connect(ClientOptions.of(List.of(endpoint)).withDeadline(PATIENCE))) {
      assertThat(client.access().call(ArchiveGrpc.getSetArchiveMethod(), policy).getCode())
          .isEqualTo(ResultCode.OK);
    }
  }

  private Path oldestEvents() throws IOException {
    try (Stream<Path> files = Files.list(work.resolve("archive/audit"))) {
      return files
          .filter(file -> file.toString().endsWith(".events.zst"))
          .sorted()
          .findFirst()
          .orElseThrow();
    }
  }

  private TestDisk.Said backup(String option, String more) {
    return TestDisk.run(
        BackupMain.commandLine().getCommand(), "backup", work.resolve("backup"), option, more);
  }
}
