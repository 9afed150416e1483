package io.rialto.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What stays in a folder of backups, and what goes. */
class BackupFolderTest {
  private static final int HASH_BYTES = 32;

  @TempDir Path root;

  private BackupFolder folder;

  @BeforeEach
  void prepare() throws IOException {
    folder = new BackupFolder(root);
    folder.lock().close();
  }

  /** Backup n is taken at n, ends with entry 10 n, and has the file n and one that all have. */
  private void add(int number) throws IOException {
    add(number, 10L * number - 5);
  }

  private void add(int number, long checkpointIndex) throws IOException {
    BackupCheckpoint.Builder checkpoint =
        BackupCheckpoint.newBuilder().setLogIndex(checkpointIndex);
    for (int content : new int[] {0, number}) {
      BackupFile file = file(content);
      Files.write(folder.place(file), new byte[content]);
      checkpoint.addFiles(file);
    }
    Files.writeString(folder.place(log((number - 1) * 10 + 1, number * 10)), "RaftLog1");
    folder.add(
        BackupRecord.newBuilder()
            .setFormat(BackupFolder.FORMAT)
            .setTakenMillis(number)
            .setContents(
                BackupContents.newBuilder()
                    .setFirstLogIndex(10L * number - 9)
                    .setLastLogIndex(10L * number)
                    .setCheckpoint(checkpoint))
            .build());
  }

  private static BackupFile file(int content) {
    byte[] hash = new byte[HASH_BYTES];
    hash[0] = (byte) content;
    return BackupFile.newBuilder()
        .setName("file-" + content)
        .setLengthBytes(content)
        .setSha256(ByteString.copyFrom(hash))
        .build();
  }

  private static BackupFile log(int first, int last) {
    return BackupFile.newBuilder().setName("log_" + first + "-" + last).build();
  }

  private List<Long> taken() throws IOException {
    return folder.backups().stream().map(BackupRecord::getTakenMillis).toList();
  }

  private List<String> logFiles() throws IOException {
    try (Stream<Path> files = Files.list(folder.log())) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void anyMomentOfTheTimeThatIsKeptCanStillBeRestored() throws IOException {
    for (int number = 1; number <= 4; number++) {
      add(number);
    }

    folder.forgetBefore(3);

    assertThat(taken()).as("the moment 3 begins from backup 2").containsExactly(2L, 3L, 4L);
    assertThat(logFiles()).containsExactly("log_11-20", "log_21-30", "log_31-40");
    assertThat(folder.held()).containsExactlyInAnyOrder(file(0).getSha256(), file(4).getSha256());
    assertThat(folder.place(file(1))).doesNotExist();
    folder.layOut(folder.backups().get(0).getContents().getCheckpoint(), root.resolve("out"));
    assertThat(root.resolve("out").resolve("file-2")).hasSize(2);
  }

  @Test
  void logThatOutlivedItsRecordGoesWithTheLastBackupThatNeededIt() throws IOException {
    add(1);
    add(2, 5);
    add(3);

    folder.forgetBefore(3);
    assertThat(logFiles()).containsExactly("log_1-10", "log_11-20", "log_21-30");
    folder.forgetBefore(4);
    assertThat(logFiles()).containsExactly("log_21-30");
  }

  @Test
  void whatAnInterruptedBackupLeftGoesAndAllElseStays() throws IOException {
    add(1);
    for (BackupFile file : List.of(file(9), log(11, 14))) {
      BackupFolder.finish(Files.write(folder.begin(file), new byte[9]), folder.place(file));
    }
    Path half = Files.write(folder.begin(file(8)), new byte[1]);
    Files.createDirectory(folder.work().resolve("state"));

    folder.tidy();

    assertThat(folder.place(file(1))).exists();
    assertThat(folder.place(file(9))).doesNotExist();
    assertThat(half).doesNotExist();
    assertThat(logFiles()).containsExactly("log_1-10");
    try (Stream<Path> left = Files.list(root)) {
      assertThat(left.map(path -> path.getFileName().toString()))
          .containsExactlyInAnyOrder("backups", "files", "log", "lock");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "log/postgres.log",
        "log/download.part",
        "log/log_2025-12",
        "log/log_2-3",
        "log/log_2024-2025",
        "files/e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
        "backups/README.txt",
        "log/nginx/access.log",
        "files/contract.pdf",
        "files/2026/contract.pdf",
        "work-2026/thesis/chapter1.tex",
        "work-1798229665123456789/notes"
      })
  void otherPeoplesFilesStay(String name) throws IOException {
    Path theirs = root.resolve(name);
    Files.createDirectories(theirs.getParent());
    Files.writeString(theirs, "mine");

    folder.tidy();
    for (int number = 1; number <= 3; number++) {
      add(number);
    }
    folder.forgetBefore(3);

    assertThat(taken()).containsExactly(2L, 3L);
    assertThat(theirs).hasContent("mine");
  }

  @Test
  void nothingIsDeletedFromACopyWhoseRecordsHaveNotArrived() throws IOException {
    add(1);
    Files.delete(root.resolve("backups/0000000000000000010.txt"));

    folder.tidy();

    assertThat(folder.place(file(1))).exists();
    assertThat(logFiles()).containsExactly("log_1-10");

    add(3);
    folder.forgetBefore(3);

    assertThat(folder.place(file(1))).as("nor by a later backup").exists();
    assertThat(logFiles()).containsExactly("log_1-10", "log_21-30");
  }

  @Test
  void logThatAnEarlierVersionLeftUnfinishedIsMovedOutOfTheWay() throws IOException {
    add(1);
    Files.writeString(folder.place(log(11, 14)), "RaftLog1");

    folder.setAsideUnrecordedLog(
        BackupContents.newBuilder().setFirstLogIndex(11).setLastLogIndex(20).build());

    assertThat(logFiles()).containsExactly("log_1-10");
    assertThat(root).isDirectoryRecursivelyContaining("glob:**/unrecorded-log-*/log_11-14");
  }

  @Test
  void unrecordedLogThatOverlapsTheFirstBackupIsKeptButNotReplayed() throws IOException {
    for (BackupFile file : List.of(log(1, 10), log(11, 20), log(21, 30))) {
      Files.write(folder.place(file), new byte[1]);
    }

    folder.setAsideUnrecordedLog(
        BackupContents.newBuilder().setFirstLogIndex(11).setLastLogIndex(20).build());

    assertThat(logFiles()).containsExactly("log_1-10", "log_21-30");
    assertThat(root).isDirectoryRecursivelyContaining("glob:**/unrecorded-log-*/log_11-20");
  }

  @Test
  void oneBackupIsTakenAtATime() throws IOException {
    try (Closeable held = folder.lock()) {
      assertThat(held).isNotNull();
      assertThatThrownBy(folder::lock).hasMessageContaining("another backup");
    }
    folder.lock().close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "..", "../log_1-2", "log_1-2/../../x", "log_1", "READY"})
  void aNodeCannotNameAFileElsewhere(String name) {
    BackupFile file = BackupFile.newBuilder().setName(name).build();

    assertThatThrownBy(() -> folder.place(file)).isInstanceOf(IOException.class);
  }

  @Test
  void aDamagedOrNewerRecordIsNamed() throws IOException {
    Path record = root.resolve("backups").resolve("0000000000000000001.txt");
    Files.writeString(record, "format: 2");
    assertThatThrownBy(folder::backups).hasMessageContaining("has format 2");
    Files.writeString(record, "format: {");
    assertThatThrownBy(folder::backups).hasMessageContaining("1.txt is damaged");
  }
}
