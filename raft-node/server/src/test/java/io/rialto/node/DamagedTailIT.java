package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.raft.ratis.StoredReplica;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an operator sees when a log has lost its tail, on real processes. */
@Tag("P1")
class DamagedTailIT {

  @Tag("full")
  @Test
  void aNodeWithoutItsNewestSegmentSaysWhomItWaitsForUntilItIsOverridden() throws Exception {
    Path directory = NodeProcesses.directory("tail");
    try (NodeProcesses nodes = new NodeProcesses(directory, NodeProcesses.NO_ENVIRONMENT)) {
      nodes.startAll();
      nodes.awaitAdded("n1", "before");
      nodes.awaitSameHash();
      NodeProcesses.IDS.forEach(node -> nodes.process(node).destroyForcibly().onExit().join());
      List<LogSegment> segments =
          LogSegment.in(StoredReplica.group(directory.resolve("n2"), "rialto").resolve("current"));
      Files.delete(segments.get(segments.size() - 1).file());

      nodes.start("n3");
      nodes.start("n2");

      await()
          .atMost(NodeProcesses.PATIENCE)
          .ignoreException(StatusRuntimeException.class)
          .until(
              () -> nodes.status("n2").getWaits(), waits -> waits.contains("or for n1 to start"));
      assertThat(nodes.readyReasons("n2"))
          .contains("no leader is known", "can lose acknowledged commands");

      nodes.process("n2").destroyForcibly().onExit().join();
      nodes.start("n2", "--risk-data-loss-without=n1");

      assertThat(nodes.awaitCashCents("n3")).isEqualTo(100);
      await().atMost(NodeProcesses.PATIENCE).until(() -> nodes.status("n2").getReady());
    }
  }
}
