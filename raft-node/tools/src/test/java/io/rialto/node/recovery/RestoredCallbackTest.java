package io.rialto.node.recovery;

import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.machine.Context;
import io.rialto.machine.RowWriter;
import io.rialto.machine.ServiceV2;
import io.rialto.node.NodeCluster;
import io.rialto.node.backup.BackupMain;
import io.rialto.node.inspect.InspectMain;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.offline.TestDisk;
import io.rialto.node.plugged.Board;
import io.rialto.node.plugged.BoardProto.Note;
import io.rialto.node.plugged.BoardProto.Notes;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Plugged;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tools on the newest storage format. */
@Tag("full")
class RestoredCallbackTest {
  private static final Code JAR = Edition.jar(Counting.class, 0);

  @TempDir Path directory;

  /** Pins another note at each call. */
  public static final class Counting extends Edition implements ServiceV2 {
    @Override
    public void restored(Context context, RowWriter rows) {
      String text = "restored " + (rows.list("restored", Note.parser()).size() + 1);
      rows.put(text, Board.note(text));
    }
  }

  @Test
  void restoredIsCalledOnceForARestoreAndOnceForARecovery() throws Exception {
    Path backup = directory.resolve("backup");
    try (NodeCluster cluster = new NodeCluster(directory.resolve("first"), "n1")) {
      assertThat(callsAfterAStart(cluster)).isZero();
      cluster.awaitReady();
      run(backups(), "backup", backup, "--endpoints", cluster.endpoint("n1"));
      cluster.execute(pin("in the log"));
      run(backups(), "backup", backup, "--endpoints", cluster.endpoint("n1"));
    }
    run(backups(), "backup", backup, "--verify");
    assertThat(run(new InspectMain(), backup, "--rows")).contains("in the log");

    Path restored = directory.resolve("restored/n1");
    run(backups(), "restore", backup, "--data", restored.getParent());
    long lastIndex = assertCallsAcrossARestart(restored, 1);

    Path recovered = directory.resolve("recovered/n1");
    run(new RecoverMain(), "--from", restored, "--at", lastIndex, "--to", recovered.getParent());
    assertCallsAcrossARestart(recovered, 2);
    assertThat(run(new InspectMain(), recovered)).containsPattern("storage format\\W+10");
  }

  /** Returns the index of the last entry that was applied. */
  private static long assertCallsAcrossARestart(Path data, long calls) throws Exception {
    try (NodeCluster cluster = NodeCluster.of(data)) {
      assertThat(callsAfterAStart(cluster)).isEqualTo(calls);
      cluster.stop("n1");
      assertThat(callsAfterAStart(cluster)).as("after a restart").isEqualTo(calls);
      assertThat(cluster.halts).isEmpty();
      return cluster.node("n1").machine().standing().applied().index();
    }
  }

  private static long callsAfterAStart(NodeCluster cluster) throws IOException {
    cluster.start("n1", Plugged.of(JAR));
    Notes notes = Notes.parseFrom(cluster.execute(pin(UUID.randomUUID().toString())).getBody());
    return notes.getTextsList().stream().filter(text -> text.startsWith("restored")).count();
  }

  private static Object backups() {
    return BackupMain.commandLine().getCommand();
  }

  private static String run(Object program, Object... words) {
    TestDisk.Said said = TestDisk.run(program, words);
    assertThat(said.exitCode()).as(said.text()).isZero();
    return said.text();
  }
}
