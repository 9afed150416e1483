package io.rialto.chaos.node;

import static io.rialto.chaos.promises.TrialCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.chaos.promises.TrialCluster;
import io.rialto.node.FileFault;
import io.rialto.node.store.Directories;
import io.rialto.proto.cluster.BackupRequest;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** While a rebuild is unsafe, a damaged node keeps its data and its vote. Real processes. */
@Tag("P7")
@Tag("full")
class UnsafeRepairIT {
  @Test
  void besideADownOrDamagedNodeNothingIsDiscardedAndTheClusterServes() throws IOException {
    try (TrialCluster cluster = Damage.newCluster(3)) {
      cluster.launchAll();
      Damage.snapshot(cluster, "n1");
      Damage.snapshot(cluster, "n2");
      cluster.kill("n3");
      Path first = flipAuditRows(cluster, "n1");
      assertThat(Damage.scrub(cluster, "n1").getDamage(0)).contains(first.toString());
      Damage.awaitProblem(
          cluster, "n1", "needs 2 other voters that are ready and undamaged, and finds only n2");
      cluster.deposit("n1");

      // Nobody scrubs n2: it finds its damage when n1 asks it to be a source.
      Path second = flipAuditRows(cluster, "n2");
      cluster.launch("n3");
      Damage.awaitProblem(cluster, "n1", "finds only n3");
      Damage.awaitProblem(cluster, "n2", "finds only n3");
      cluster.deposit("n2");

      cluster.assertNothingLost("n1");
      assertThat(List.of(first, second)).allMatch(Files::exists);
      assertThat(cluster.log("n1") + cluster.log("n2")).doesNotContain("restarting");
      assertThatThrownBy(
              () -> cluster.node("n1").admin().backup(BackupRequest.getDefaultInstance()).next())
          .hasMessageContaining("DATA_LOSS: this node is damaged");
    }
  }

  @Test
  void aSingleNodeFailsOnlyTheAffectedReadAndRepairsItselfAtItsNextStart() throws IOException {
    try (TrialCluster cluster = Damage.newCluster(1)) {
      cluster.launch("n1");
      Damage.snapshot(cluster, "n1");
      flipAuditRows(cluster, "n1");
      assertThatThrownBy(
              () ->
                  cluster
                      .node("n1")
                      .service(TradingGrpc::newBlockingStub)
                      .dumpLog(DumpLogRequest.getDefaultInstance())
                      .forEachRemaining(chunk -> {}))
          .hasMessageContaining("this node's copy of that data is damaged");
      Damage.awaitProblem(cluster, "n1", "needs a cluster of at least three voters");
      // Each scrub flushes, and the eighth SST would start a compaction.
      for (int flushes = 0; flushes < 9; flushes++) {
        cluster.deposit("n1");
        assertThat(Damage.scrub(cluster, "n1").getRepaired()).isFalse();
      }
      cluster.assertNothingLost("n1");
      assertThat(cluster.log("n1")).doesNotContain("restarting");

      cluster.kill("n1");
      cluster.launch("n1");

      soon().until(() -> cluster.log("n1").contains("the repair is verified"));
      assertThat(cluster.log("n1"))
          .contains("by replaying its own log")
          .doesNotContain("restarting");
      cluster.assertNothingLost("n1");
    }
  }

  @Tag("extended")
  @Test
  void aLeaderSendsNoDamagedSnapshotAndItsIntactOneInPlaceOfADamagedLog() throws IOException {
    try (TrialCluster cluster = Damage.newCluster(3)) {
      cluster.launch("n1", "--repairs-per-day=0");
      cluster.launch("n2", "--repairs-per-day=0");
      cluster.launch("n3");
      cluster.deposit("n3");
      cluster.kill("n3");
      soon()
          .until(
              () -> {
                cluster.deposit("n1");
                return Damage.files(cluster, "n1", "raft/*/current/log_*-*").size() > 5;
              });
      // Both, so that a hand-over does not help.
      for (String node : List.of("n1", "n2")) {
        Damage.snapshot(cluster, node);
        FileFault.FLIP.hit(Damage.files(cluster, node, "raft/*/current/log_0-*").get(0));
        FileFault.FLIP.hit(Damage.files(cluster, node, "raft/*/sm/*/MANIFEST-*").get(0));
      }
      Directories.deleteFully(cluster.directory().resolve("n3"));
      cluster.launch("n3");

      Damage.awaitProblem(cluster, "n1", "switched off");
      Damage.awaitProblem(cluster, "n2", "switched off");
      assertThat(cluster.status("n3").getSnapshots().getInstalled()).isZero();
      Damage.snapshot(cluster, "n1");
      Damage.snapshot(cluster, "n2");

      Damage.awaitWhole(cluster, "n3");
      assertThat(cluster.status("n3").getSnapshots().getInstalled()).isPositive();
      assertThat(cluster.log("n3")).doesNotContain("found damage");
    }
  }

  @Test
  void aNodeThatIsLowOnDiskSaysSoAndKeepsOneSnapshot() throws IOException {
    try (TrialCluster cluster = Damage.newCluster(1)) {
      cluster.launch("n1");
      Damage.snapshot(cluster, "n1");
      Damage.snapshot(cluster, "n1");
      cluster.kill("n1");
      long free = Files.getFileStore(cluster.directory()).getUsableSpace();

      cluster.launch(
          "n1", "--disk-free-percent-min=100", "--disk-free-bytes-min=" + (free + free / 2));

      soon()
          .until(
              () -> cluster.status("n1").getProblemsList().toString(),
              said ->
                  said.contains("low-disk") && said.contains("has deleted its older snapshots"));
      soon().until(() -> Damage.files(cluster, "n1", "raft/*/sm/*/READY").size() == 1);
      assertThat(Damage.files(cluster, "n1", "raft/*/current/log_0-*")).isEmpty();
      cluster.assertNothingLost("n1");
    }
  }

  /** In the first data block, which no command reads. */
  private static Path flipAuditRows(TrialCluster cluster, String node) throws IOException {
    for (Path table : Damage.files(cluster, node, "live/*/db-*/*.sst")) {
      if (Files.readString(table, StandardCharsets.ISO_8859_1).contains("nameaudit")) {
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
          int first = file.read();
          file.seek(0);
          file.write(first ^ 1);
        }
        return table;
      }
    }
    throw new AssertionError(node + " has no SST of audit rows");
  }
}
