package io.rialto.node.backup.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.raft.ratis.LogSegment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which log files wait for a backup when the engine deletes its own. */
class RetainedLogTest {
  private static final int FILE_BYTES = 1_000;
  private static final long HOUR_MILLIS = 3_600_000;

  @TempDir Path group;

  private Path current;
  private long nowMillis;

  @BeforeEach
  void prepare() throws IOException {
    current = Files.createDirectory(group.resolve("current"));
    for (int i = 0; i < 5; i++) {
      Files.write(current.resolve(LogSegment.name(10L * i, 10L * i + 9)), new byte[FILE_BYTES]);
    }
    Files.write(current.resolve("log_inprogress_50"), new byte[FILE_BYTES]);
  }

  private RetainedLog open(long bytesMax) throws IOException {
    return new RetainedLog(group, bytesMax, () -> nowMillis);
  }

  /** Of a folder that has had backups before. */
  private static BackupMark mark(String folder, long index, long timeMillis, long everyMillis) {
    return new BackupMark("host", folder, index, timeMillis, everyMillis, Long.MAX_VALUE / 100);
  }

  private static BackupMark trial(String folder, long index) {
    return new BackupMark("host", folder, index, 1, 0, 0);
  }

  private static BackupMark failure(String folder) {
    return new BackupMark("host", folder, 0, 0, HOUR_MILLIS, 0);
  }

  private void engineDeletesAllBut(String... kept) throws IOException {
    for (LogSegment segment : LogSegment.in(current)) {
      if (!List.of(kept).contains(segment.file().getFileName().toString())) {
        Files.delete(segment.file());
      }
    }
  }

  @Test
  void aClusterThatWasNeverBackedUpKeepsNothing() throws IOException {
    RetainedLog log = open(Long.MAX_VALUE);

    log.keep(50);
    engineDeletesAllBut("log_inprogress_50");

    assertThat(log.holding(12)).isEmpty();
    assertThat(log.bytes()).isZero();
    assertThat(log.alarm()).isNull();
  }

  @Test
  void whatTheLatestBackupLacksStaysUntilTheNextHasItAlsoOverARestart() throws IOException {
    open(Long.MAX_VALUE).backedUp(mark("/b", 15, 1, 0), 0);
    RetainedLog log = open(Long.MAX_VALUE);

    log.keep(45);
    engineDeletesAllBut("log_inprogress_50");

    assertThat(log.holding(5)).isEmpty();
    assertThat(log.holding(16)).map(LogSegment::start).contains(10L);
    assertThat(log.holding(39)).map(LogSegment::start).contains(30L);
    assertThat(log.holding(42)).as("not all of its entries were applied").isEmpty();
    assertThat(log.holding(50)).isPresent();
    assertThat(log.bytes()).isEqualTo(3 * FILE_BYTES);

    log.backedUp(mark("/b", 29, 2, 0), 0);

    assertThat(log.holding(29)).isEmpty();
    assertThat(log.holding(30)).isPresent();
    assertThat(log.bytes()).isEqualTo(FILE_BYTES);
  }

  @Test
  void beyondTheBoundTheOldestGoesWithAnAlarmUntilABackupIsBehindIt() throws IOException {
    RetainedLog log = open(2 * FILE_BYTES);
    log.backedUp(mark("/b", 5, 1, 0), 0);
    log.keep(50);
    assertThat(log.alarm()).as("the engine has them all").isNull();
    engineDeletesAllBut("log_inprogress_50");

    log.keep(50);

    assertThat(log.bytes()).isEqualTo(2 * FILE_BYTES);
    assertThat(log.alarm()).contains("up to entry 29", "between entry 5");
    assertThat(open(2 * FILE_BYTES).alarm()).as("after a restart").isEqualTo(log.alarm());
    log.backedUp(mark("/b", 50, 2, 0), 0);
    assertThat(log.alarm()).isNull();
  }

  @Test
  void aBackupThatIsOverdueIsAnAlarm() throws IOException {
    RetainedLog log = open(Long.MAX_VALUE);
    log.backedUp(mark("/b", 5, HOUR_MILLIS, HOUR_MILLIS), 0);

    nowMillis = 3 * HOUR_MILLIS;
    assertThat(log.alarm()).isNull();
    nowMillis++;
    assertThat(log.alarm()).contains("1970-01-01T01:00:00Z", "every 1h");
  }

  @Test
  void aBackupIntoAnotherFolderTakesNoLogFromTheRegularOne() throws IOException {
    RetainedLog log = open(Long.MAX_VALUE);
    log.backedUp(mark("/regular", 15, 1, 0), 0);
    log.keep(50);
    engineDeletesAllBut("log_inprogress_50");

    log.backedUp(trial("/one-off", 50), 0);
    log.backedUp(new BackupMark("host", "/copy-of-regular", 51, 3, 0, 1), 0);
    log.backedUp(new BackupMark("other-host", "/regular", 52, 4, 0, 0), 0);
    log = open(Long.MAX_VALUE);
    log.keep(52);

    assertThat(log.holding(16)).isPresent();
    assertThat(log.latest().logIndex()).isEqualTo(52);
    log.backedUp(mark("/regular", 53, 5, 0), 0);
    assertThat(log.bytes()).isZero();
  }

  @Test
  void aTrialKeepsLogForSomeDaysOnly() throws IOException {
    RetainedLog log = open(Long.MAX_VALUE);
    log.backedUp(trial("/trial", 5), 0);
    log.keep(50);
    engineDeletesAllBut("log_inprogress_50");
    assertThat(log.holding(6)).isPresent();

    nowMillis = (24L * BackupMark.BACKUP_TRIAL_DAYS + 1) * HOUR_MILLIS;
    log.keep(50);

    assertThat(log.bytes()).isZero();
    assertThat(log.alarm()).isNull();
    assertThat(log.latest().logIndex()).isEqualTo(5);
  }

  @Test
  void aTrialThatOutgrowsTheBoundEndsWithoutAnAlarm() throws IOException {
    RetainedLog log = open(2 * FILE_BYTES);
    log.backedUp(trial("/trial", 5), 0);
    log.keep(50);
    engineDeletesAllBut("log_inprogress_50");

    log.keep(50);

    assertThat(log.bytes()).isZero();
    assertThat(log.alarm()).isNull();
  }

  @Test
  void aScheduleThatHasNeverSucceededIsAnAlarmAlsoOverARestart() throws IOException {
    open(Long.MAX_VALUE).backedUp(failure("/b"), 0);
    RetainedLog log = open(Long.MAX_VALUE);

    assertThat(log.alarm()).contains("none has succeeded yet", "/b on host");
    assertThat(log.latest().timeMillis()).isZero();
    log.backedUp(mark("/another", 5, 1, HOUR_MILLIS), 0);
    assertThat(log.alarm()).isNull();
    log.backedUp(failure("/another"), 0);
    assertThat(log.alarm()).as("one failure is not overdue yet").isNull();
    assertThat(log.latest().logIndex()).isEqualTo(5);
  }

  @Test
  void aFolderThatIsForgottenKeepsNoLogAndRaisesNoAlarm() throws IOException {
    RetainedLog log = open(Long.MAX_VALUE);
    log.backedUp(mark("/b", 5, 1, HOUR_MILLIS), 0);
    log.keep(50);
    engineDeletesAllBut("log_inprogress_50");
    nowMillis = 1_000 * 24 * HOUR_MILLIS;
    log.backedUp(mark("/new", 50, nowMillis, HOUR_MILLIS), 0);
    assertThat(log.alarm()).contains("rialto backup /b --forget");

    log.forget("/b", 0);

    assertThat(log.bytes()).isZero();
    assertThat(log.alarm()).isNull();
  }

  @Test
  void aBackupThatAnotherNodeKnowsOfReleasesLogAndEndsTheAlarm() throws IOException {
    RetainedLog log = open(Long.MAX_VALUE);
    log.backedUp(mark("/b", 5, 1, HOUR_MILLIS), 5);
    log.keep(50);
    engineDeletesAllBut("log_inprogress_50");
    nowMillis = 3 * HOUR_MILLIS;
    assertThat(log.alarm()).isNotNull();

    log.learn(new KnownMarks(List.of(mark("/b", 50, nowMillis, HOUR_MILLIS)), List.of()));

    assertThat(log.bytes()).isZero();
    assertThat(log.alarm()).isNull();
  }

  @Test
  void theSingleMarkOfAnEarlierReleaseCountsUntilItsScheduleGoesOn() throws IOException {
    Files.writeString(
        Files.createDirectory(group.resolve("backup")).resolve("latest"),
        "logIndex=15\ntimeMillis=1\neveryMillis=3600000\n");
    RetainedLog log = open(Long.MAX_VALUE);
    log.keep(50);
    engineDeletesAllBut("log_inprogress_50");
    log.backedUp(trial("/one-off", 50), 0);
    assertThat(log.holding(16)).isPresent();

    nowMillis = 3 * HOUR_MILLIS;
    log.backedUp(new BackupMark("host", "/b", 51, nowMillis, HOUR_MILLIS, 1), 0);

    assertThat(log.bytes()).isZero();
    assertThat(log.alarm()).isNull();
  }

  @Test
  void manyOneOffFoldersDoNotDisplaceASchedule() throws IOException {
    RetainedLog log = open(Long.MAX_VALUE);
    log.backedUp(mark("/b", 5, 0, HOUR_MILLIS), 0);
    for (int i = 0; i <= BackupLimits.BACKUP_FOLDERS_MAX; i++) {
      log.backedUp(trial("/trial-" + i, 50), 0);
    }

    log.keep(50);
    engineDeletesAllBut("log_inprogress_50");

    assertThat(log.holding(6)).isPresent();
  }

  @Test
  void aRestartDeletesWhatACallWasSendingAndNoLogThatWaits() throws IOException {
    RetainedLog log = open(Long.MAX_VALUE);
    log.backedUp(mark("/b", 5, 1, 0), 0);
    log.keep(50);
    engineDeletesAllBut("log_inprogress_50");
    Path sent = Files.createDirectories(log.forCall("killed"));
    Files.createLink(sent.resolve("segment"), log.holding(6).orElseThrow().file());

    RetainedLog restarted = open(Long.MAX_VALUE);

    assertThat(sent).doesNotExist();
    assertThat(restarted.bytes()).isEqualTo(5 * FILE_BYTES);
    assertThat(restarted.latest().logIndex()).isEqualTo(5);
  }

  @Test
  void aDamagedSegmentIsDiscardedAlone() throws IOException {
    RetainedLog log = open(Long.MAX_VALUE);
    log.backedUp(mark("/b", 5, 1, 0), 0);
    log.keep(50);
    engineDeletesAllBut("log_inprogress_50");

    log.discard(log.holding(25).orElseThrow());

    assertThat(log.keptAlone()).extracting(LogSegment::start).containsExactly(0L, 10L, 30L, 40L);
  }
}
