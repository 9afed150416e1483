package io.rialto.node.backup;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.client.sdk.ClientOptions;
import io.rialto.node.NodeCluster;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.raft.PresentTerm;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a real node before, while and after its log time is a year ahead. */
@Tag("P7")
@Tag("full")
class WrongTimeBackupTest {
  private static final Duration YEAR = Duration.ofDays(365);

  @TempDir Path directory;

  @Test
  void noBackupIsPrunedAndNoTimeSilentlyOmitsCommands() throws IOException {
    TestFolder folder = new TestFolder(directory.resolve("backup"));
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.start("n1", RecordedCluster.TRADING);
      deposit(cluster);
      backUp(cluster, folder, Duration.ZERO);
      Reply before = deposit(cluster);
      await()
          .atMost(PATIENCE)
          .until(() -> deposit(cluster).getLogTimeMillis() > before.getLogTimeMillis());
      backUp(cluster, folder, Duration.ZERO);
      PresentTerm.submit(
              cluster.node("n1").machine(),
              LogEntry.newBuilder()
                  .setFormatVersion(4)
                  .setFormatRevision(Rows.REVISION)
                  .setStampMillis(Instant.now().plus(YEAR).toEpochMilli())
                  .build())
          .join();
      deposit(cluster);
      Moment during = time(System.currentTimeMillis());
      assertThat(cluster.status("n1").getProblemsList())
          .anyMatch(problem -> problem.getCause().equals("log-time-ahead"));

      backUp(cluster, folder, YEAR);
      assertThat(folder.inventory().backups()).hasSize(3);
      assertThatThrownBy(() -> folder.restore(during)).hasMessageContaining("log time was ahead");

      cluster.ingress("n1").sequencer().rewindTime().join();
      Reply after = deposit(cluster);
      backUp(cluster, folder, Duration.ZERO);

      assertThatThrownBy(() -> folder.restore(during)).hasMessageContaining("log time was ahead");
      for (Reply reply : List.of(before, after)) {
        AppliedMark restored = folder.restore(time(reply.getLogTimeMillis()));
        assertThat(restored.index()).isGreaterThanOrEqualTo(reply.getLogIndex());
        assertThat(restored.logTimeMillis()).isEqualTo(reply.getLogTimeMillis());
      }
      assertThat(cluster.halts).isEmpty();
    }
  }

  private static Moment time(long millis) {
    return new Moment(Long.MAX_VALUE, millis);
  }

  private static Reply deposit(NodeCluster cluster) {
    return cluster.execute(TestNode.add("alice", 1));
  }

  private static void backUp(NodeCluster cluster, TestFolder folder, Duration clockError)
      throws IOException {
    await().atMost(PATIENCE).until(() -> cluster.node("n1").monitor().ready());
    try (Nodes nodes = new Nodes(ClientOptions.of(List.of(cluster.endpoint("n1"))))) {
      folder.backUp(nodes, Duration.ofDays(7), Instant.now().plus(clockError));
    }
  }
}
