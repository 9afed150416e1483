package io.rialto.node.backup;

import static io.rialto.node.backup.RecordedCluster.LAST;
import static io.rialto.node.backup.RecordedCluster.SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.node.InMemoryTempDir;
import io.rialto.node.store.Directories;
import io.rialto.node.store.FragileDisk;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupPart;
import io.rialto.proto.cluster.BackupRecord;
import io.rialto.proto.cluster.BackupRequest;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What stays in a folder of backups, and what goes. A backup at entry n is taken on day n. */
@Tag("full")
class BackupFolderTest {
  private static RecordedCluster cluster;

  private Path root;
  private TestFolder folder;

  @BeforeAll
  static void replay(@TempDir(factory = InMemoryTempDir.class) Path work) throws IOException {
    cluster = new RecordedCluster(work);
  }

  @BeforeEach
  void prepare(@TempDir(factory = InMemoryTempDir.class) Path work) {
    root = work.resolve("folder");
    folder = new TestFolder(root);
  }

  private void backUpAt(long... ends) throws IOException {
    for (long end : ends) {
      folder.backUp(cluster.at(end));
    }
  }

  private List<Long> ends() throws IOException {
    return folder.inventory().backups().stream().map(BackupContents::getLastLogIndex).toList();
  }

  private List<String> names(String directory) throws IOException {
    return Directories.inside(root.resolve(directory)).stream()
        .map(file -> file.getFileName().toString())
        .toList();
  }

  private String restorable() throws IOException {
    FolderCheck check = folder.verify();
    assertThat(check.findings()).isEmpty();
    return check.restorable().toString();
  }

  @Test
  void anyMomentOfTheTimeThatIsKeptCanStillBeRestored() throws IOException {
    backUpAt(100, 230, 240);

    folder.backUp(cluster.at(250), Duration.ofDays(15));

    assertThat(ends()).as("day 235 begins from backup 230").containsExactly(230L, 240L, 250L);
    assertThat(names("log")).containsExactly("log_200-230", "log_231-240", "log_241-250");
    assertThat(names("files")).hasSize(folder.inventory().checkpoints().get(0).getFilesCount());
    assertThat(restorable()).isEqualTo("226 to 250");
  }

  @Test
  void aHostClockThatIsAheadPrunesNothingAndItsRecordBlocksNothing() throws IOException {
    backUpAt(100, 110);

    folder.backUp(cluster.at(120), Duration.ofDays(30), TestFolder.dayOf(1_000));
    assertThat(ends()).containsExactly(100L, 110L, 120L);
    assertThat(folder.remarks).singleElement().asString().contains("a clock is wrong");

    backUpAt(230);
    folder.backUp(cluster.at(240), Duration.ofDays(1));
    assertThat(ends()).containsExactly(230L, 240L);
  }

  @Test
  void neitherTheClustersTimeNorARecordFromThePastPrunesAlone() throws IOException {
    backUpAt(100, 110);

    folder.backUp(cluster.at(230), Duration.ofDays(30), TestFolder.dayOf(111));
    assertThat(ends()).containsExactly(100L, 110L, 230L);

    folder.backUp(cluster.at(240), Duration.ofDays(30));
    assertThat(ends()).containsExactly(110L, 230L, 240L);
  }

  @Test
  void logThatOutlivedItsRecordGoesWithTheLastBackupThatNeededIt() throws IOException {
    backUpAt(100, 110);

    folder.backUp(cluster.at(230), Duration.ofDays(100));
    assertThat(ends()).containsExactly(110L, 230L);
    assertThat(names("log")).contains("log_56-100");
    folder.backUp(cluster.at(240), Duration.ofDays(1));
    assertThat(names("log")).containsExactly("log_200-230", "log_231-240");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFullDiskRecoversThroughKeep(boolean renamesNeedSpace) throws IOException {
    backUpAt(100, 230);
    FragileDisk full = FragileDisk.fullAfter(0);

    assertThatThrownBy(
            () ->
                folder
                    .on(renamesNeedSpace ? full.whereRenamesNeedSpace() : full)
                    .backUp(cluster.at(240), Duration.ofSeconds(1)))
        .hasMessageContainingAll(root.toString(), FragileDisk.FULL);

    assertThat(names("backups")).containsExactly("0000000000000000230.txt");
    assertThat(names("log")).containsExactly("log_200-230");
    assertThat(restorable()).isEqualTo("226 to 230");
  }

  @Test
  void aDamagedBackupDoesNotDisplaceTheLastGoodOne() throws IOException {
    backUpAt(100, 230);
    Files.delete(root.resolve("log/log_200-230"));

    assertThatThrownBy(() -> folder.backUp(cluster.at(230), Duration.ofMillis(-1)))
        .hasMessageContaining("lags");

    assertThat(folder.restore(100).hash()).isEqualTo(cluster.stateAt(100).hash());
  }

  @Test
  void aBackupOfAnotherClusterPrunesNothing() throws IOException {
    backUpAt(100, 230);
    SortedMap<String, String> before = folder.files();

    assertThatThrownBy(() -> folder.backUp(cluster.other(), Duration.ofSeconds(1)))
        .hasMessageContaining("holds backups of another cluster");

    assertThat(folder.files()).isEqualTo(before);
  }

  @Test
  void aFirstBackupThatKeepsFailingLeavesNothing() throws IOException {
    for (int steps = 20; steps < 50; steps += 10) {
      FragileDisk disk = FragileDisk.fullAfter(steps);
      assertThatThrownBy(() -> folder.on(disk).backUp(cluster.at(100)))
          .isInstanceOf(IOException.class);
    }

    assertThat(folder.files()).containsOnlyKeys("lock");
    assertThat(names("")).containsExactly("backups", "files", "lock", "log");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "log/postgres.log",
        "log/download.part",
        "log/log_2025-12",
        "log/log_2-3",
        "log/log_2024-2025",
        "log/log_inprogress_60",
        "log/log_20261226033000000000-1",
        "files/0000c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
        "backups/README.txt",
        "backups/0000000000000000001.txt",
        "backups/0000000000000000001.del",
        "log/nginx/access.log",
        "files/contract.pdf",
        "files/2026/contract.pdf",
        "work-2026/thesis/chapter1.tex",
        "work-1798229665123456789/notes",
        "lock"
      })
  void otherPeoplesFilesStay(String name) throws IOException {
    folder.write(Map.of(name, "mine"));

    backUpAt(100, 230);
    folder.backUp(cluster.at(240), Duration.ofDays(1));

    assertThat(ends()).containsExactly(230L, 240L);
    assertThat(root.resolve(name)).hasContent("mine");
    assertThat(restorable()).isEqualTo("226 to 240");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "log/log_56-100",
        "log/log_60-70",
        "backups/0000000000000000100.txt",
        "files/e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"
      })
  void otherPeoplesFilesThatAreInTheWayAreMovedAside(String name) throws IOException {
    folder.write(Map.of(name, "mine"));

    backUpAt(100);

    Path aside = root.resolve(names("").get(4));
    assertThat(aside.resolve(Path.of(name).getFileName())).hasContent("mine");
    assertThat(folder.remarks).anyMatch(remark -> remark.endsWith("moved it to " + aside));
    assertThat(restorable()).isEqualTo("55 to 100");
  }

  @Test
  void nothingIsDeletedFromACopyWhoseRecordsHaveNotArrived() throws IOException {
    backUpAt(100);
    Directories.deleteFully(root.resolve("backups"));
    SortedMap<String, String> copied = folder.files();

    backUpAt(230);
    folder.backUp(cluster.at(240), Duration.ofDays(1));

    assertThat(folder.files()).containsAllEntriesOf(copied);
  }

  @Test
  void logThatAnEarlierReleaseLeftUnfinishedIsMovedAside() throws IOException {
    backUpAt(100, 120);
    Files.delete(root.resolve("backups/0000000000000000120.txt"));

    backUpAt(130);

    assertThat(names("log")).containsExactly("log_101-130", "log_56-100");
    assertThat(root).isDirectoryRecursivelyContaining("glob:**/set-aside-*/log_101-120");
  }

  @Test
  void aRecordIsNeverReplaced() throws IOException {
    backUpAt(100);
    SortedMap<String, String> before = folder.files();
    Sources node = cluster.at(100);
    // As a node answers whose next entry is a change of members.
    Sources idle =
        new Sources() {
          @Override
          public List<Node> members() throws IOException {
            return node.members();
          }

          @Override
          public void logIn() {}

          @Override
          public Iterator<BackupPart> backup(Node asked, BackupRequest request) {
            return node.backup(asked, request.toBuilder().clearMinLogIndex().build());
          }
        };

    assertThatThrownBy(() -> folder.backUp(idle)).hasMessageContaining("has applied nothing");

    assertThat(folder.files()).isEqualTo(before);
  }

  @Test
  void aGapIsReportedOnceAndStaysVisible() throws IOException {
    backUpAt(100);

    folder.backUp(cluster.at(230, SNAPSHOT + 1));
    assertThat(folder.remarks).last().isEqualTo("lost: log index 101 to 225 cannot be restored");
    folder.remarks.clear();

    assertThat(folder.backUp(cluster.at(LAST)).lost()).hasToString("101 to 225");
    assertThat(folder.remarks).isEmpty();
    assertThat(restorable()).isEqualTo("55 to 100, 226 to 256");
    assertThatThrownBy(() -> folder.restore(150))
        .hasMessageContaining("the log from entry 101 to 226 is missing");
  }

  @Test
  void aRecordWithAWrongHashIsFoundByReplayAndStopsNoBackup() throws IOException {
    backUpAt(100, 120);
    BackupFolder layout = new BackupFolder(root);
    BackupRecord.Builder wrong = layout.backups().get(1).toBuilder();
    wrong.getContentsBuilder().setHash(layout.backups().get(0).getContents().getHash());
    Files.write(layout.place(wrong.build(), BackupFolder.RECORD), RecordFile.bytes(wrong.build()));

    FolderCheck check = folder.verify();
    assertThat(check.findings()).singleElement().asString().contains("at entry 120");
    assertThat(check.restorable()).hasToString("55 to 100");
    backUpAt(230);
    assertThat(folder.remarks).singleElement().asString().contains("earlier backups");
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, Long.MAX_VALUE})
  void aRecordWithAnImpossibleIndexIsDamaged(long index) throws IOException {
    backUpAt(100);
    Path file = root.resolve("backups/0000000000000000100.txt");
    BackupRecord record = RecordFile.read(file);
    BackupRecord.Builder lost = record.toBuilder();
    lost.addLostLogBuilder().setFirstLogIndex(1).setLastLogIndex(index);
    BackupRecord.Builder checkpoint = record.toBuilder();
    checkpoint.getContentsBuilder().getCheckpointBuilder().setLogIndex(index);

    for (BackupRecord.Builder impossible : List.of(lost, checkpoint)) {
      Files.write(file, RecordFile.bytes(impossible.build()));
      assertThat(folder.verify().findings())
          .anyMatch(finding -> finding.startsWith(file + " is damaged"));
    }
  }

  @Test
  void noFlippedBitOfARecordChangesWhatItSays() throws IOException {
    backUpAt(100);
    Path file = root.resolve("backups/0000000000000000100.txt");
    BackupRecord record = RecordFile.read(file);
    byte[] bytes = Files.readAllBytes(file);

    for (int i = 0; i < bytes.length; i++) {
      byte[] flipped = bytes.clone();
      flipped[i] ^= 1;
      Files.write(file, flipped);
      assertThat(new BackupFolder(root).backups())
          .as(new String(flipped, StandardCharsets.UTF_8))
          .isSubsetOf(record);
    }
  }

  @Test
  void aDiskWithoutHardLinksTakesBackups() throws IOException {
    folder.on(FragileDisk.withoutLinks()).backUp(cluster.at(100));
    folder.on(FragileDisk.withoutLinks()).backUp(cluster.at(230));

    assertThat(restorable()).isEqualTo("55 to 230");
  }

  @Test
  void onlyTheOwnerCanReadBackups() throws IOException {
    backUpAt(100);

    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.toList()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
            .as("%s", path)
            .isEqualTo(Files.isDirectory(path) ? "rwx------" : "rw-------");
      }
    }
  }

  @Test
  void oneBackupIsTakenAtATime() throws IOException {
    BackupFolder layout = new BackupFolder(root);
    try (Closeable held = layout.lock()) {
      assertThat(held).isNotNull();
      assertThatThrownBy(layout::lock).hasMessageContaining("another backup");
    }
    layout.lock().close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "..", "../log_1-2", "log_1-2/../../x", "log_1", "READY"})
  void aNodeCannotNameAFileElsewhere(String name) {
    BackupFile file = BackupFile.newBuilder().setName(name).build();

    assertThatThrownBy(() -> new BackupFolder(root).place(file)).isInstanceOf(IOException.class);
  }

  @Test
  void aDamagedOrNewerRecordIsNamed() throws IOException {
    folder.write(Map.of("backups/0000000000000000001.txt", "format: 2"));
    assertThatThrownBy(folder::restoration).hasMessageContaining("has format 2");
    assertThatThrownBy(() -> backUpAt(100)).hasMessageContaining("has format 2");
    folder.write(Map.of("backups/0000000000000000001.txt", "format: {"));
    assertThatThrownBy(folder::restoration).hasMessageContaining("1.txt is damaged");
  }
}
