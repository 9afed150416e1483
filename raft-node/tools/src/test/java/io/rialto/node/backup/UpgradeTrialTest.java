package io.rialto.node.backup;

import static io.rialto.node.plugged.Edition.jar;
import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.rialto.machine.Context;
import io.rialto.machine.RowReader;
import io.rialto.machine.RowWriter;
import io.rialto.machine.ServiceV2;
import io.rialto.node.NodeCluster;
import io.rialto.node.ReleasedData;
import io.rialto.node.StoredRelease;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.main.MachineOption;
import io.rialto.node.offline.History;
import io.rialto.node.offline.TestDisk;
import io.rialto.node.offline.TestDisk.Said;
import io.rialto.node.offline.Watchdog;
import io.rialto.node.plugged.BoardProto.Note;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Plugged;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jars are tried on one backup of a board of version 2. */
@Tag("full")
class UpgradeTrialTest {
  @TempDir static Path directory;

  private static Path backup;
  private static Map<Path, String> fingerprint;
  private static long firstNoteIndex;

  @TempDir Path temporary;

  private final StringWriter said = new StringWriter();

  /** Deletes all old notes in one entry. */
  public static class AtOnce extends Edition implements ServiceV2 {
    @Override
    public int version() {
      return 3;
    }

    @Override
    public void upgrade(Context context, RowWriter rows) {
      rows.list("old", Note.parser()).forEach(note -> rows.delete(note.getText()));
    }
  }

  /** Deletes one in each entry. */
  public static final class InSteps extends AtOnce {
    @Override
    public void upgrade(Context context, RowWriter rows) {
      rows.put("k", Note.newBuilder().setText("v").build());
    }

    @Override
    public void timePassed(Context context, RowWriter rows) {
      rows.list("old", Note.parser()).stream()
          .limit(1)
          .forEach(note -> rows.delete(note.getText()));
    }

    @Override
    public long nextDueMillis(Context context, RowReader rows) {
      return context.timeMillis() + (rows.list("old", Note.parser()).isEmpty() ? 500 : 0);
    }
  }

  /** Has the name of the released bookstore, and so may take over its rows. */
  public static final class NextBookstore extends AtOnce {
    @Override
    public ServiceDescriptor contract() {
      FileDescriptorProto.Builder file = super.contract().getFile().toProto().toBuilder();
      file.getServiceBuilder(super.contract().getIndex()).setName("Bookstore");
      FileDescriptor[] imports =
          super.contract().getFile().getDependencies().toArray(FileDescriptor[]::new);
      return assertDoesNotThrow(() -> FileDescriptor.buildFrom(file.build(), imports))
          .findServiceByName("Bookstore");
    }

    @Override
    public void upgrade(Context context, RowWriter rows) {
      rows.put("k", Note.newBuilder().setText("v").build());
    }
  }

  public static final class Greedy extends AtOnce {
    @Override
    public void upgrade(Context context, RowWriter rows) {
      throw new OutOfMemoryError("too many notes");
    }
  }

  public static final class Hanging extends AtOnce {
    static final Semaphore END = new Semaphore(0);

    @Override
    public void upgrade(Context context, RowWriter rows) {
      END.acquireUninterruptibly();
      throw new IllegalStateException("the test is over");
    }
  }

  @BeforeAll
  static void takeTheBackup() throws IOException {
    try (NodeCluster cluster = new NodeCluster(directory.resolve("data"), "n1")) {
      cluster.start("n1", Plugged.of(jar(Edition.Second.class, 0)));
      backUp(cluster, directory.resolve("backup"));
      firstNoteIndex = cluster.execute(pin("old1")).getLogIndex();
      cluster.execute(pin("old2, longer"));
      cluster.execute(pin("old3"));
      backup = backUp(cluster, directory.resolve("backup"));
    }
    fingerprint = TestDisk.fingerprint(backup);
  }

  @AfterEach
  void nothingIsChangedOrLeft() throws IOException {
    assertThat(TestDisk.fingerprint(backup)).isEqualTo(fingerprint);
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void theRowsAndBytesOfTheUpgradeEntryAreShown() throws IOException {
    Said trial = restore(backup, jar(AtOnce.class, 0));

    assertThat(trial.exitCode()).as(trial.text()).isZero();
    assertThat(trial.text())
        .containsPattern("heap: \\d+ MB.*RIALTO_JVM_OPTIONS")
        .contains("upgrade entry: 3 rows and 20 bytes changed in", "the trial succeeded")
        .doesNotContain("further entries");
  }

  @Test
  void aJarOfApiLevel2CanBeTriedOnTheBackupOfAReleasedJar() throws Exception {
    Path data =
        Files.move(StoredRelease.FORMAT_7.unpack("bookstore", directory), directory.resolve("n1"));

    try (NodeCluster cluster = NodeCluster.of(data)) {
      cluster.start("n1", Plugged.of(ReleasedData.storedJar(data)));
      Path older = backUp(cluster, directory.resolve("released-backup"));

      assertThat(restore(older, jar(NextBookstore.class, 0)).text())
          .contains("upgrade entry: 1 row and 4 bytes", "the trial succeeded");
    }
  }

  @Test
  void anEarlierPointCanBeTried() throws IOException {
    assertThat(restore(backup, jar(AtOnce.class, 0), "--at=" + firstNoteIndex).text())
        .contains("upgrade entry: 1 row and 4 bytes", "the trial succeeded");
  }

  @Test
  void aJarOfTheSameVersionConvertsNothing() throws IOException {
    run(Edition.Second.class, History.WATCHDOG, 0);

    assertThat(said.toString()).contains("`upgrade` is not called", "upgrade entry: 0 rows");
  }

  @Test
  void entriesFollowWhileWorkIsDueUpToTheLimit() throws IOException {
    run(InSteps.class, History.WATCHDOG, 2);

    assertThat(said.toString())
        .contains(
            "upgrade entry: 2 rows and 8 bytes",
            "further entries: 2, together 2 rows and 16 bytes",
            "largest: 1 row and 12 bytes",
            "not tried: work that is due 500 ms later");
    assertThatThrownBy(() -> run(InSteps.class, History.WATCHDOG, 1))
        .hasMessageContaining("work is still due after 1 further");
  }

  @Test
  void whatARuleThrowsIsShownWithItsStackTrace() {
    assertThatThrownBy(() -> run(Greedy.class, History.WATCHDOG, 0))
        .hasMessageContaining("the trial failed: java.lang.OutOfMemoryError");
    assertThat(said.toString()).contains("too many notes", "Greedy.upgrade(", "Chassis.apply(");
  }

  @Test
  void aRuleThatHangsIsShownWithItsStackTrace() {
    try {
      assertThatThrownBy(() -> run(Hanging.class, new Watchdog(Duration.ofSeconds(2)), 0))
          .hasMessageContaining("has not returned after 2 s");
      assertThat(said.toString()).contains("Chassis.apply(");
    } finally {
      Hanging.END.release();
    }
  }

  @Test
  void whatAClusterWouldRefuseIsRefused() throws IOException {
    assertThatThrownBy(() -> run(Edition.First.class, History.WATCHDOG, 0))
        .hasMessageContaining("the rows have version 2");
    assertRefused(backup, jar(AtOnce.class, 32 << 20), "over the limit");
  }

  @Test
  void theBackupOfAnotherStateMachineIsRefused() throws IOException {
    try (NodeCluster cluster = new NodeCluster(directory.resolve("trading"), "n1")) {
      cluster.startAll();
      assertRefused(
          backUp(cluster, directory.resolve("trading-backup")),
          jar(AtOnce.class, 0),
          "of the state machine trading, and the jar holds board");
    }
  }

  @Test
  void aTrialTakesOnePointAndNoTarget() throws IOException {
    for (String option : List.of("--at=1,2", "--data=" + temporary, "--accounts=" + temporary)) {
      assertThat(restore(backup, jar(AtOnce.class, 0), option).exitCode()).as(option).isEqualTo(2);
    }
  }

  private void run(Class<? extends Edition> edition, Watchdog watchdog, int stepsMax)
      throws IOException {
    Restoration restoration =
        new Restoration(new BackupFolder(backup), new MachineOption().blueprint(), said::write);
    new UpgradeTrial(Plugged.of(jar(edition, 0)), watchdog, stepsMax, new PrintWriter(said))
        .run(restoration, Moment.LATEST, temporary);
  }

  private static void assertRefused(Path folder, Code jar, String reason) throws IOException {
    Said trial = restore(folder, jar);
    assertThat(trial.exitCode()).as(trial.text()).isOne();
    assertThat(trial.text()).contains("the upgrade would be refused", reason);
  }

  private static Said restore(Path folder, Code jar, String... options) throws IOException {
    Path file = Files.write(Files.createTempFile(directory, "", ".jar"), jar.bytes());
    return TestDisk.run(
        BackupMain.commandLine().getCommand(),
        Stream.concat(
                Stream.of("restore", folder.toString(), "--try-upgrade=" + file),
                Stream.of(options))
            .toArray());
  }

  private static Path backUp(NodeCluster cluster, Path folder) {
    cluster.awaitReady();
    Said taken =
        TestDisk.run(
            BackupMain.commandLine().getCommand(),
            "backup",
            folder,
            "--endpoints",
            cluster.endpoint("n1"));
    assertThat(taken.exitCode()).as(taken.text()).isZero();
    return folder;
  }
}
