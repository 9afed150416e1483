package io.rialto.node.offline;

import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.machine.plugin.MachineJar;
import io.rialto.node.ReleasedData;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.offline.JarAdoption.RefusedJarException;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Mailbox;
import io.rialto.node.plugged.Plugged;
import io.rialto.node.raft.jars.ProgressFiles;
import io.rialto.node.store.Directories;
import io.rialto.proto.log.HashReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Storage format 5 holds no jar: which one may replay the log of a node that was killed? */
@Tag("P3")
class JarAdoptionTest {
  @TempDir Path work;

  private Path directory;
  private HashReport last;

  @Test
  void dataOfTheReleaseAdoptsAJarThatGivesItsRecordedHashes() throws IOException {
    directory = ReleasedData.unpack("bookstore.zip", work);
    Plugged bookstore = Plugged.of(MachineJar.load(ReleasedData.file("bookstore.jar").toString()));

    JarAdoption.require(directory, bookstore);

    assertThat(directory.resolve("machine-jar"))
        .hasContent(bookstore.code().orElseThrow().digest() + " version 1");
  }

  @Test
  void aJarThatAnswersTheLogDifferentlyIsNamedAndLeavesNoTrace() throws IOException {
    killAfterASale(true);
    Map<Path, String> before = TestDisk.fingerprint(directory.resolve("raft"));

    assertThatThrownBy(() -> start(Edition.Tighter.class))
        .isInstanceOf(RefusedJarException.class)
        .hasMessageContaining("jar " + jar(Edition.Tighter.class) + " answers the log differently");

    assertThat(TestDisk.fingerprint(directory.resolve("raft"))).isEqualTo(before);
    assertThat(directory.resolve("DIVERGED")).doesNotExist();
    start(Edition.First.class);
  }

  @Test
  void theOverrideDoesNotUndoASaleBehindTheLastHashReport() throws IOException {
    killAfterASale(false);
    ProgressFiles.applied(directory, last, false);

    assertThatThrownBy(() -> start(Edition.Tighter.class)).hasMessageContaining("differently");
  }

  @Test
  void theSameVersionReplaysOnlyWithTheOverride() throws IOException {
    killAfterASale(true);
    start(Edition.First.class);

    assertThatThrownBy(() -> start(Edition.Fixed.class))
        .hasMessageContaining("jar " + jar(Edition.First.class) + " of the same version")
        .hasMessageContaining("delete " + directory.resolve("machine-jar"));

    Files.delete(directory.resolve("machine-jar"));
    start(Edition.Fixed.class);
  }

  @Test
  void aJarOfApiLevel2IsRefused() throws IOException {
    killAfterASale(true);

    assertThatThrownBy(() -> start(Mailbox.class)).hasMessageContaining("stores no jar yet");
    start(Edition.First.class);
  }

  @Test
  void aRaisedVersionNeedsNoOverride() throws IOException {
    killAfterASale(true);
    start(Edition.First.class);
    start(Edition.Second.class);

    assertThat(directory.resolve("machine-jar")).content().contains("version 2");
  }

  @Test
  void afterACleanStopAnyJarStarts() throws IOException {
    try (TestDisk disk = new TestDisk(work, "n1", Plugged.of(jar(Edition.First.class)))) {
      directory = disk.directory;
      disk.apply(disk.with(pin("old sale").toBuilder()));
      ProgressFiles.applied(directory, disk.report(), true);
      disk.log(disk.tick());
    }
    start(Edition.First.class);
    start(Edition.Tighter.class);

    assertThat(directory.resolve("machine-jar"))
        .content()
        .startsWith(jar(Edition.Tighter.class).digest());
  }

  private void killAfterASale(boolean isReported) throws IOException {
    try (TestDisk disk = new TestDisk(work, "n1", Plugged.of(jar(Edition.First.class)))) {
      directory = disk.directory;
      disk.snapshot();
      disk.apply(disk.with(pin("old sale").toBuilder()));
      last = disk.report();
      if (isReported) {
        disk.apply(disk.tick().addHashReports(last));
      }
    }
    Directories.deleteFully(directory.resolve("live"));
  }

  private void start(Class<? extends Edition> edition) throws IOException {
    JarAdoption.require(directory, Plugged.of(jar(edition)));
  }

  private static Code jar(Class<? extends Edition> edition) {
    return Edition.jar(edition, 0);
  }
}
