package io.rialto.node.raft.backup;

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

  @BeforeEach
  void prepare() throws IOException {
    current = Files.createDirectory(group.resolve("current"));
    for (int i = 0; i < 5; i++) {
      Files.write(current.resolve(LogSegment.name(10L * i, 10L * i + 9)), new byte[FILE_BYTES]);
    }
    Files.write(current.resolve("log_inprogress_50"), new byte[FILE_BYTES]);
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
    RetainedLog log = new RetainedLog(group, Long.MAX_VALUE);

    log.keep(50);
    engineDeletesAllBut("log_inprogress_50");

    assertThat(log.holding(12)).isEmpty();
    assertThat(log.bytes()).isZero();
    assertThat(log.alarm(0)).isNull();
  }

  @Test
  void whatTheLatestBackupLacksStaysUntilTheNextHasItAlsoOverARestart() throws IOException {
    new RetainedLog(group, Long.MAX_VALUE).backedUp(new BackupMark(15, 1, 0));
    RetainedLog log = new RetainedLog(group, Long.MAX_VALUE);

    log.keep(45);
    engineDeletesAllBut("log_inprogress_50");

    assertThat(log.holding(5)).isEmpty();
    assertThat(log.holding(16)).map(LogSegment::start).contains(10L);
    assertThat(log.holding(39)).map(LogSegment::start).contains(30L);
    assertThat(log.holding(42)).as("not all of its entries were applied").isEmpty();
    assertThat(log.holding(50)).isPresent();
    assertThat(log.bytes()).isEqualTo(3 * FILE_BYTES);

    log.backedUp(new BackupMark(29, 2, 0));

    assertThat(log.holding(29)).isEmpty();
    assertThat(log.holding(30)).isPresent();
    assertThat(log.bytes()).isEqualTo(FILE_BYTES);
  }

  @Test
  void beyondTheBoundTheOldestGoesWithAnAlarmUntilABackupIsBehindIt() throws IOException {
    RetainedLog log = new RetainedLog(group, 2 * FILE_BYTES);
    log.backedUp(new BackupMark(5, 1, 0));
    log.keep(50);
    assertThat(log.alarm(1)).as("the engine has them all").isNull();
    engineDeletesAllBut("log_inprogress_50");

    log.keep(50);

    assertThat(log.bytes()).isEqualTo(2 * FILE_BYTES);
    assertThat(log.alarm(1)).contains("up to entry 29", "between entry 5");
    log.backedUp(new BackupMark(50, 2, 0));
    assertThat(log.alarm(2)).isNull();
  }

  @Test
  void aBackupThatIsOverdueIsAnAlarm() throws IOException {
    RetainedLog log = new RetainedLog(group, Long.MAX_VALUE);
    log.backedUp(new BackupMark(5, HOUR_MILLIS, HOUR_MILLIS));

    assertThat(log.alarm(3 * HOUR_MILLIS)).isNull();
    assertThat(log.alarm(3 * HOUR_MILLIS + 1)).contains("1970-01-01T01:00:00Z", "every 1h");
  }
}
