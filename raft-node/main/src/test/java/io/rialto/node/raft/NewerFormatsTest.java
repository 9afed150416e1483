package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.main.MachineOption;
import io.rialto.node.offline.History;
import io.rialto.node.offline.NodeDisk;
import io.rialto.node.store.CheckpointMark;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.StateStore;
import io.rialto.node.store.StoreOptions;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A real directory in which one thing is newer than this version: the node says what, and halts.
 */
@Tag("P7")
@Tag("full")
class NewerFormatsTest {
  private static final byte[] FORMAT_KEY = {2};

  @TempDir Path work;

  private final Collection<String> halts = new ConcurrentLinkedQueue<>();

  @BeforeEach
  void unpack() throws Exception {
    List<Path> versions = FixturesTest.versions();
    Archive.unpack(versions.get(versions.size() - 1).resolve("directory.zip"), work);
  }

  @Test
  void rowsOfANewerFormatAreRefused() throws IOException {
    LiveDirectory live = new LiveDirectory(find("LIVE").getParent());
    try (StateStore store = StateStore.open(live.current(), StoreOptions.standard())) {
      byte[] newer = new RowEncoder().number(12).toBytes();
      store.write(writer -> writer.write(Table.META, FORMAT_KEY, newer));
    }
    assertRefused(
        "STORE the state cannot be opened: found storage format 12,"
            + " and the newest that this version supports is 11");
  }

  @Test
  void aSnapshotOfANewerFormatIsRefused() throws IOException {
    Path ready = find("READY");
    Files.writeString(ready, Files.readString(ready).replace("format 1", "format 2"));
    assertRefused("has 'format 2', this version reads 'format 1'");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStateOfAnotherRevisionIsRefusedAndKept(boolean isSnapshot) throws IOException {
    byte[] other = new RowEncoder().number(7).number(Rows.REVISION + 1).toBytes();
    Path database = new LiveDirectory(find("LIVE").getParent()).current();
    AppliedMark mark;
    try (StateStore store = StateStore.open(database, StoreOptions.standard())) {
      store.write(writer -> writer.write(Table.META, FORMAT_KEY, other));
      mark = AppliedMark.read(store.reader());
      if (isSnapshot) {
        database =
            new SnapshotDirectory(find("sm"))
                .create(mark.term(), mark.index() + 1, store::checkpoint)
                .directory();
      }
    }

    assertRefused("IDENTITY the state has revision " + (Rows.REVISION + 1));

    assertThat(CheckpointMark.read(database).hash()).isEqualTo(mark.hash());
    assertThat(CheckpointMark.<byte[]>read(database, rows -> rows.get(Table.META, FORMAT_KEY)))
        .isEqualTo(other);
  }

  @Test
  void anEntryOfAnotherRevisionIsRefusedByTheNodeAndByReplay(@TempDir Path scratch)
      throws IOException {
    String reason = "has revision " + (Rows.REVISION + 1);
    try (InProcessCluster node = InProcessCluster.lone(work, halts)) {
      var unused =
          node.submit(
              LogEntry.newBuilder()
                  .setFormatVersion(4)
                  .setFormatRevision(Rows.REVISION + 1)
                  .build());
      await().atMost(Duration.ofMinutes(1)).until(() -> !halts.isEmpty());
    }
    assertThat(halts).first().asString().startsWith("n1: IDENTITY entry").contains(reason);

    History history = NodeDisk.read(work, scratch).orElseThrow().history();
    assertThatThrownBy(
            () -> history.replay(history.lastIndex(), new MachineOption().blueprint(), scratch))
        .hasMessageContaining(reason)
        .hasMessageNotContaining("--at");
    assertThat(history.damage()).isEmpty();
  }

  private void assertRefused(String reason) {
    assertThatThrownBy(() -> InProcessCluster.lone(work, halts).close())
        .isInstanceOf(Exception.class);
    assertThat(halts).anySatisfy(halt -> assertThat(halt).contains(reason));
  }

  private Path find(String name) throws IOException {
    try (Stream<Path> files = Files.walk(work)) {
      return files
          .filter(file -> file.getFileName().toString().equals(name))
          .findFirst()
          .orElseThrow();
    }
  }
}
