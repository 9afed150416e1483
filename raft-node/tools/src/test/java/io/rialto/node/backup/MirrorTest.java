package io.rialto.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import io.rialto.node.InMemoryTempDir;
import io.rialto.node.archive.objects.FolderStore;
import io.rialto.node.archive.objects.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup into an object store meets a crash and a full store at each of its writes. */
class MirrorTest {
  private static final Map<String, String> FOREIGN =
      Map.of("log/log_2-3", "mine", "backups/README.txt", "mine");

  @TempDir(factory = InMemoryTempDir.class)
  static Path directory;

  private static RecordedCluster cluster;
  private static TestFolder released;

  @BeforeAll
  static void prepare() throws IOException {
    cluster = new RecordedCluster(directory);
    released = TestFolder.releasedUpTo151(directory.resolve("old"));
    released.write(FOREIGN);
  }

  /** After so many writes every further one fails; in a full store, deletions still work. */
  private static ObjectStore failing(Path bucket, int[] writesLeft, boolean isFull) {
    ObjectStore store = new FolderStore(bucket);
    return Reflection.newProxy(
        ObjectStore.class,
        (proxy, method, arguments) -> {
          boolean writes =
              method.getName().equals("put") || (!isFull && method.getName().equals("delete"));
          if (writes && writesLeft[0]-- <= 0) {
            throw new IOException("the store fails");
          }
          return method.invoke(store, arguments);
        });
  }

  private static boolean backUp(ObjectStore store, long end, Duration keep) throws IOException {
    Clock clock = Clock.fixed(Instant.parse("2030-01-01T00:00:00Z"), ZoneOffset.UTC);
    try (Mirror mirror = new Mirror(store, Files.createTempDirectory(directory, "copy-"))) {
      new Backup(
              new BackupFolder(mirror),
              RecordedCluster.TRADING,
              cluster.at(end),
              new FileChecks(),
              clock,
              remark -> {})
          .take(keep);
      return true;
    } catch (IOException failure) {
      assertThat(failure).hasMessage("the store fails");
      return false;
    }
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noFailedWriteHarmsAnEarlierBackupOrTheNext(boolean isFull) throws IOException {
    int[] writesLeft = {-1};
    for (int writes = 0; writesLeft[0] < 0; writes++) {
      TestFolder bucket = released.copyTo(directory.resolve("bucket-" + isFull + writes));
      writesLeft[0] = writes;

      boolean isTaken = backUp(failing(bucket.root, writesLeft, isFull), 240, Duration.ofDays(1));

      assertThat(Damage.in(bucket.inventory()).sentences()).as("after %d writes", writes).isEmpty();
      assertThat(bucket.inventory().restorable().contains(isTaken ? 240 : 151)).isTrue();
      if (writes % 4 == 3 || isTaken) {
        assertThat(backUp(new FolderStore(bucket.root), 250, null)).isTrue();
        assertThat(bucket.restore(Moment.LATEST).hash()).isEqualTo(cluster.stateAt(250).hash());
        assertThat(bucket.files().keySet())
            .noneMatch(key -> key.endsWith(".del") || key.startsWith("locks/"));
      }
      FOREIGN.forEach((name, text) -> assertThat(bucket.root.resolve(name)).hasContent(text));
    }
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void noFailedWriteOfAFirstOrARepairingBackupHarmsTheNext(boolean repairs, boolean isFull)
      throws IOException {
    TestFolder original = new TestFolder(directory.resolve("original-" + repairs + isFull));
    if (repairs) {
      released.copyTo(original.root).write(Map.of("log/log_56-151", "damaged"));
    } else {
      original.write(FOREIGN);
    }
    int[] writesLeft = {-1};
    for (int writes = 0; writesLeft[0] < 0; writes++) {
      TestFolder bucket = original.copyTo(Path.of(original.root + "-" + writes)).asBucket();
      writesLeft[0] = writes;

      boolean isTaken = backUp(failing(bucket.root, writesLeft, isFull), 160, null);

      Inventory left = bucket.inventory();
      assertThat(left.restorable().contains(160) || !isTaken).isTrue();
      assertThat(left.restorable().contains(55) || !repairs).isTrue();
      assertThat(backUp(new FolderStore(bucket.root), 170, null)).isTrue();
      Inventory next = bucket.inventory();
      assertThat(Damage.in(next).sentences()).as("after %d writes", writes).isEmpty();
      assertThat(next.restorable()).hasToString(RecordedCluster.FIRST + " to 170");
      FOREIGN.forEach((name, text) -> assertThat(bucket.root.resolve(name)).hasContent(text));
    }
  }

  @Test
  void aDamagedObjectIsReplacedAndASecondBackupIsKeptOut() throws IOException {
    TestFolder bucket = released.copyTo(directory.resolve("damaged"));
    bucket.write(Map.of("log/log_56-151", "damaged"));
    ObjectStore store = new FolderStore(bucket.root);
    StoreLock lock = StoreLock.take(store, directory.resolve("empty"));
    assertThatThrownBy(() -> StoreLock.take(store, directory.resolve("empty")))
        .hasMessageContainingAll("another backup", "expires within 5 minutes");
    lock.close();

    assertThat(backUp(store, 240, null)).isTrue();

    assertThat(bucket.restore(100).hash()).isEqualTo(cluster.stateAt(100).hash());
  }

  @Test
  void aPullDropsTheCopyOfWhatTheStoreHasLost() throws IOException {
    TestFolder bucket = released.copyTo(directory.resolve("losing"));
    try (Mirror mirror =
        new Mirror(new FolderStore(bucket.root), Files.createTempDirectory(directory, "copy-"))) {
      mirror.pull();
      assertThat(mirror.root().resolve("log/log_56-151")).exists();
      Files.delete(bucket.root.resolve("log/log_56-151"));
      Map<String, String> stored = bucket.files();

      mirror.pull();

      assertThat(mirror.root().resolve("log/log_56-151")).doesNotExist();
      assertThat(bucket.files()).isEqualTo(stored);
    }
  }

  @Test
  void onlyTheCopiesOfDeadProcessesAreDeleted() throws IOException {
    Path living = MirrorDirectory.create();
    // No process has this id.
    String ofTheDead = "rialto-s3-copy-" + Integer.MAX_VALUE + "-";
    Path dead = Files.createTempDirectory(ofTheDead);
    Path foreign = Files.createTempDirectory(ofTheDead + "notes");
    Path link = Files.createSymbolicLink(Path.of(dead + "0"), foreign);
    try {
      MirrorDirectory.create();

      assertThat(dead).doesNotExist();
      assertThat(List.of(living, foreign, link)).allMatch(Files::exists);
    } finally {
      Files.deleteIfExists(link);
      Files.deleteIfExists(foreign);
    }
  }
}
