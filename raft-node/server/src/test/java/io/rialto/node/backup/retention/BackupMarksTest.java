package io.rialto.node.backup.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.InMemoryTempDir;
import io.rialto.node.ReleasedData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that missed reports of backups agree again once they have merged each other's marks. */
class BackupMarksTest {
  private static final long HOUR_MILLIS = 3_600_000;

  @TempDir(factory = InMemoryTempDir.class)
  Path directory;

  private BackupMarks stayed;
  private BackupMarks returned;

  @BeforeEach
  void bothKnowOfOneBackup() throws IOException {
    stayed = open("stayed");
    returned = open("returned");
    stayed.put(scheduled("host", "/b", 10, 0), 10, 0);
    returned.put(scheduled("host", "/b", 10, 0), 11, 0);
  }

  @Test
  void theFileOfRelease050KeepsItsVersionsAndRemovals() throws IOException {
    BackupMarks released = new BackupMarks(ReleasedData.file("../0.5.0/backup-marks.properties"));

    assertThat(released.latest()).isEqualTo(scheduled("host", "/b", 20, 0).withVersion(21));
    assertThat(released.known().removals()).contains(MarkRemoval.forgetting("/old", 15));
    assertThat(released.lostIndex()).isEqualTo(5);
  }

  private BackupMarks open(String node) throws IOException {
    return new BackupMarks(directory.resolve(node));
  }

  /** Its time is its log index. */
  private static BackupMark scheduled(String host, String folder, long index, long previous) {
    return new BackupMark(host, folder, index, index, HOUR_MILLIS, previous);
  }

  /** After a restart of both, and with the outdated node heard first. */
  private Map<String, Long> agreed() throws IOException {
    stayed = open("stayed");
    returned = open("returned");
    stayed.learn(returned.known(), 0);
    returned.learn(stayed.known(), 0);
    assertThat(stayed.learn(returned.known(), 0)).as("nothing more to write").isFalse();
    assertThat(indexes(returned)).isEqualTo(indexes(stayed));
    return indexes(stayed);
  }

  private static Map<String, Long> indexes(BackupMarks marks) {
    return marks.known().marks().stream()
        .collect(Collectors.toMap(mark -> mark.host() + mark.folder(), BackupMark::logIndex));
  }

  @Test
  void aFailureThatOnlyTheReturnedNodeHearsHidesNoGoodBackup() throws IOException {
    stayed.put(scheduled("host", "/b", 20, 10), 20, 0);
    returned.put(scheduled("host", "/b", 0, 0), 30, 0);

    assertThat(agreed()).isEqualTo(Map.of("host/b", 20L));
  }

  @Test
  void aForgottenFolderStaysForgottenUntilItsNextBackup() throws IOException {
    stayed.forget("/b", 20);
    assertThat(agreed()).isEmpty();

    returned.put(scheduled("host", "/b", 20, 10), 20, 0);
    assertThat(agreed()).isEqualTo(Map.of("host/b", 20L));
  }

  @Test
  void aNodeThatNeverKnewAFolderCanForgetIt() throws IOException {
    BackupMarks joined = open("joined");
    joined.forget("/b", 20);

    stayed.learn(joined.known(), 0);

    assertThat(agreed()).isEmpty();
  }

  @Test
  void aMarkFromARelease040IsMergedAndForgottenLikeAnyOther() throws IOException {
    Files.writeString(
        directory.resolve("returned"),
        """
        host=host
        folder=/old
        logIndex=5
        timeMillis=5
        everyMillis=1000
        previousMillis=0
        1.host=host
        1.folder=/b
        1.logIndex=7
        1.timeMillis=7
        1.everyMillis=1000
        """);
    stayed.forget("/old", 20);

    assertThat(agreed()).isEqualTo(Map.of("host/b", 10L));
  }

  @Test
  void aServiceThatMovedToAnotherHostLeavesNoMarkBehind() throws IOException {
    stayed.put(scheduled("pod-2", "/b", 20, 10), 20, 0);
    stayed.put(scheduled("pod-3", "/b", 30, 20), 30, 0);

    assertThat(agreed()).isEqualTo(Map.of("pod-3/b", 30L));
  }

  @Test
  void aNodeThatHasOnlyHeardOfAFailureRemovesNoGoodMarkElsewhere() throws IOException {
    BackupMarks joined = open("joined");
    joined.put(scheduled("host", "/b", 0, 0), 20, 0);
    joined.put(scheduled("host", "/other", 30, 0), 30, 0);

    stayed.learn(joined.known(), 0);

    assertThat(agreed()).isEqualTo(Map.of("host/b", 10L, "host/other", 30L));
  }

  @Test
  void aBackupByHandThatANewNodeHearsFirstEndsNoSchedule() throws IOException {
    BackupMarks joined = open("joined");
    joined.put(new BackupMark("host", "/b", 20, 20, 0, 10), 20, 0);

    joined.learn(stayed.known(), 0);

    assertThat(joined.latest().logIndex()).isEqualTo(20);
    assertThat(joined.latest().everyMillis()).isEqualTo(HOUR_MILLIS);
  }

  @Test
  void aClockThatIsAheadEndsNoMarkOnOtherNodes() throws IOException {
    BackupMark byHand = new BackupMark("host", "/by-hand", 15, 15, 0, 0);
    stayed.put(byHand, 15, 0);
    returned.put(byHand, 15, 0);

    returned.put(scheduled("host", "/b", 20, 10), 20, TimeUnit.DAYS.toMillis(100));

    assertThat(agreed()).containsKey("host/by-hand");
  }

  @Test
  void marksAndRemovalsAreBoundedAndAForgottenFolderOutlastsOtherRemovals() throws IOException {
    stayed.forget("/b", 20);
    for (int i = 0; i < KnownMarks.REMOVALS_MAX + 2 * BackupLimits.BACKUP_FOLDERS_MAX; i++) {
      stayed.put(new BackupMark("host", "/once-" + i, 30 + i, 30 + i, 0, 0), 30 + i, 0);
    }

    assertThat(agreed()).hasSize(BackupLimits.BACKUP_FOLDERS_MAX).doesNotContainKey("host/b");
    assertThat(returned.known().removals()).hasSize(KnownMarks.REMOVALS_MAX);
  }

  @Test
  void nodesThatEachMissRandomReportsEndWithTheLatestOfEveryFolder() throws IOException {
    long seed = Long.getLong("rialto.seed", 1);
    Random random = new Random(seed);
    List<BackupMarks> nodes = List.of(open("n1"), open("n2"), open("n3"));
    Map<String, Long> expected = new HashMap<>();
    for (long index = 100; index < 3_000; index += 10) {
      String folder = "/" + random.nextInt(4);
      boolean forgets = random.nextInt(4) == 0;
      int told = 1 + random.nextInt(7);
      for (int node = 0; node < nodes.size(); node++) {
        if ((told & (1 << node)) == 0) {
          continue;
        }
        if (forgets) {
          nodes.get(node).forget(folder, index + node);
        } else {
          nodes.get(node).put(scheduled("host", folder, index, 1), index + node, 0);
        }
      }
      expected.put("host" + folder, index);
      expected.keySet().removeIf(name -> forgets && name.endsWith(folder));
      nodes.get(random.nextInt(3)).learn(nodes.get(random.nextInt(3)).known(), 0);
      if (index % 100 == 90) {
        for (BackupMarks node : nodes) {
          for (BackupMarks other : nodes) {
            node.learn(other.known(), 0);
          }
          assertThat(indexes(node)).as("seed %d, index %d", seed, index).isEqualTo(expected);
        }
      }
    }
  }
}
