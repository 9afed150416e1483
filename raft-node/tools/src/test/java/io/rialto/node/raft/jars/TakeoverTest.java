package io.rialto.node.raft.jars;

import static io.rialto.node.plugged.Edition.jar;
import static io.rialto.node.plugged.Edition.pin;
import static io.rialto.node.raft.InProcessCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.NodeCluster;
import io.rialto.node.backup.BackupMain;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.offline.History;
import io.rialto.node.offline.NodeDisk;
import io.rialto.node.offline.TestDisk;
import io.rialto.node.plugged.BoardProto.Notes;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.store.Directories;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fixed jar takes over on real nodes, and whoever replays that entry later uses it too. */
@Tag("P3")
@Tag("full")
class TakeoverTest {
  private static final Code FIRST = jar(Edition.First.class, 0);
  private static final Code TIGHTER = jar(Edition.Tighter.class, 1_200_000);
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  @TempDir Path directory;

  @Test
  void nothingAcknowledgedIsUndoneAndEveryReplayAgrees() throws Exception {
    try (NodeCluster cluster = new NodeCluster(directory, "n1", "n2", "n3")) {
      for (String id : IDS) {
        cluster.start(id, Plugged.of(FIRST));
      }
      long sold = cluster.execute(pin("old sale")).getLogIndex();
      for (String id : IDS) {
        cluster.node(id).machine().whenApplied(sold).get();
      }
      backUp(cluster);
      cluster
          .futures(cluster.leader())
          .execute(ExecuteRequest.newBuilder().setCommand(pin("poison")).build());
      await().atMost(PATIENCE).until(() -> cluster.halts.toString().contains("APPLY"));
      cluster.stopAll();
      cluster.halts.clear();

      cluster.start("n1", Plugged.of(TIGHTER));
      cluster.start("n2", Plugged.of(TIGHTER));
      cluster.start("n3", Plugged.of(TIGHTER));
      Reply after = cluster.execute(pin("after"));
      assertThat(Notes.parseFrom(after.getBody()).getTextsList())
          .containsExactly("after", "old sale", "poison", "v1");
      assertThat(cluster.execute(pin("older")).getMessage()).endsWith("too old");
      long index = after.getLogIndex();
      for (String id : IDS) {
        cluster.node(id).machine().whenApplied(index).get();
      }
      byte[] hash = cluster.node("n1").monitor().hashAt(index);

      backUp(cluster);
      Path restored = directory.resolve("restored");
      assertThat(run("restore", directory.resolve("backup"), "--data", restored))
          .contains("proven by the hash chain");
      assertThat(restored.resolve("machine.jar")).hasBinaryContent(TIGHTER.bytes());
      aDamagedJarInTheBackupIsRefusedAndFetchedAgain(cluster);

      String follower = cluster.leader().equals("n3") ? "n2" : "n3";
      cluster.stop(follower);
      Path work = Files.createDirectory(directory.resolve("work"));
      History history = NodeDisk.read(directory.resolve(follower), work).orElseThrow().history();
      try (History.Replay replay = history.replay(index, 0, Plugged.of(FIRST), work, at -> {})) {
        assertThat(replay.state().applied().hash()).as("replayed offline").isEqualTo(hash);
      }

      Directories.deleteFully(directory.resolve(follower));
      cluster.start(follower, Plugged.of(FIRST));
      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () -> assertThat(cluster.node(follower).monitor().hashAt(index)).isEqualTo(hash));
      assertThat(cluster.status(follower).getMachine().getDigest()).isEqualTo(TIGHTER.digest());
      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> cluster.upgrade().join())
                      .hasMessageContaining(follower + " was started with jar " + FIRST));
      assertThat(cluster.halts).isEmpty();
    }
  }

  private void aDamagedJarInTheBackupIsRefusedAndFetchedAgain(NodeCluster cluster)
      throws IOException {
    Path backup = directory.resolve("backup");
    Path kept = Files.write(backup.resolve("files/" + TIGHTER.digest()), FIRST.bytes());
    Path restored = directory.resolve("refused");

    TestDisk.Said said =
        TestDisk.run(BackupMain.commandLine().getCommand(), "restore", backup, "--data", restored);

    assertThat(said.exitCode()).as(said.text()).isOne();
    assertThat(said.text())
        .contains("cannot be read: " + kept + " is damaged")
        .containsOnlyOnce("its SHA-256 is not");
    assertThat(restored.resolve("n1")).doesNotExist();
    TestDisk.Said verified =
        TestDisk.run(BackupMain.commandLine().getCommand(), "backup", backup, "--verify");
    assertThat(verified.exitCode()).as(verified.text()).isOne();
    assertThat(verified.text()).contains("damage:", "restorable:");
    backUp(cluster);
    assertThat(kept).hasBinaryContent(TIGHTER.bytes());
  }

  /** Nobody names a jar. */
  private void backUp(NodeCluster cluster) {
    await()
        .atMost(PATIENCE)
        .until(() -> IDS.stream().allMatch(id -> cluster.node(id).monitor().ready()));
    run("backup", directory.resolve("backup"), "--endpoints", cluster.endpoint("n1"));
  }

  private static String run(Object... words) {
    TestDisk.Said said = TestDisk.run(BackupMain.commandLine().getCommand(), words);
    assertThat(said.exitCode()).as(said.text()).isZero();
    return said.text();
  }
}
