package io.rialto.node.archive;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.sdk.AccessClient;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.node.NodeCluster;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.raft.PresentTerm;
import io.rialto.node.raft.StateView;
import io.rialto.proto.archive.ArchiveGrpc;
import io.rialto.proto.archive.ArchivePolicy;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events with a time in the future age from the rewind on. */
class RewoundArchiveTest {
  @TempDir Path directory;

  @Test
  void theyAreArchivedAndCountAsOlderThanLaterEvents() throws IOException {
    try (NodeCluster cluster = new NodeCluster(directory, "n1")) {
      cluster.start("n1");
      cluster.execute(TestNode.add("alice", 1));
      PresentTerm.submit(
              cluster.node("n1").machine(),
              LogEntry.newBuilder()
                  .setFormatVersion(4)
                  .setFormatRevision(Rows.REVISION)
                  .setStampMillis(Instant.now().plus(Duration.ofDays(365)).toEpochMilli())
                  .build())
          .join();
      long future = cluster.execute(TestNode.add("alice", 2)).getLogIndex();
      long rewoundMillis = cluster.ingress("n1").sequencer().rewindTime().join().getToMillis();
      long later =
          await()
              .atMost(PATIENCE)
              .until(
                  () -> cluster.execute(TestNode.add("alice", 3)),
                  reply -> reply.getLogTimeMillis() > rewoundMillis)
              .getLogIndex();
      assertThat(startOf(cluster, rewoundMillis + 1)).isBetween(future + 1, later);

      try (AccessClient operator =
          AccessClient.connect(
              ClientOptions.of(List.of(cluster.endpoint("n1"))).withDeadline(PATIENCE))) {
        operator.call(
            ArchiveGrpc.getSetArchiveMethod(),
            ArchivePolicy.newBuilder()
                .setTo(directory.resolve("archive").toString())
                .setAfterMillis(1_000)
                .build());
      }

      await()
          .atMost(PATIENCE)
          .until(() -> cluster.ingress("n1").archive().state().watermark() >= later);
      assertThat(startOf(cluster, rewoundMillis + 1)).isBetween(future + 1, later);
    }
  }

  private static long startOf(NodeCluster cluster, long millis) {
    try (StateView view = cluster.node("n1").machine().view()) {
      return cluster
          .ingress("n1")
          .archive()
          .history(view, () -> {})
          .startOf(millis, 0, view.applied().index());
    }
  }
}
