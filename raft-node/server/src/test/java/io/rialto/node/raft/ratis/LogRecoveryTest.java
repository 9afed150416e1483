package io.rialto.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.node.raft.LogDamagedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("P1")
class LogRecoveryTest {
  private static final TermIndex NO_SNAPSHOT = TermIndex.INITIAL_VALUE;

  @TempDir Path group;
  private Path segment;
  private final List<Integer> offsets = new ArrayList<>();

  /** Entries 0 to 9, of term 1. */
  @BeforeEach
  void writeLog() throws IOException {
    segment = Files.createDirectory(group.resolve("current")).resolve("log_inprogress_0");
    try (var out =
        new SegmentedRaftLogOutputStream(
            segment.toFile(), false, 4096, 4096, ByteBuffer.allocate(4096))) {
      for (int index = 0; index < 10; index++) {
        out.write(LogEntryProto.newBuilder().setTerm(1).setIndex(index).build());
      }
    }
    SegmentScan.read(Files.readAllBytes(segment), 0, (entry, begin, end) -> offsets.add(begin));
  }

  @Test
  void aLogThatConflictsWithTheSnapshotIsDropped() throws IOException {
    LogRecovery recovery = new LogRecovery(group, OptionalLong.empty());

    assertThat(recovery.repair(TermIndex.valueOf(1, 5))).isEqualTo(9);
    assertThat(recovery.repair(TermIndex.valueOf(2, 5))).isEqualTo(5);
    assertThat(segment).doesNotExist();
  }

  @Test
  void aHoleIsATornWriteOnlyAfterTheRecordedEnd() throws IOException {
    byte[] bytes = Files.readAllBytes(segment);
    Arrays.fill(bytes, offsets.get(6), offsets.get(7), (byte) 0);
    Files.write(segment, bytes);

    assertThatThrownBy(() -> new LogRecovery(group, OptionalLong.of(6)))
        .isInstanceOf(LogDamagedException.class);
    assertThatThrownBy(() -> new LogRecovery(group, OptionalLong.empty()))
        .isInstanceOf(LogDamagedException.class);
    LogRecovery recovery = new LogRecovery(group, OptionalLong.of(5));
    assertThat(recovery.loss(NO_SNAPSHOT)).contains("the log is torn after entry 5");
    assertThat(recovery.repair(NO_SNAPSHOT)).isEqualTo(5);
    assertThat(segment).hasSize(offsets.get(6));
  }

  @ParameterizedTest
  @CsvSource({"0, 6, 6", "3, 6, 6", "0, 7, 6 to 7", "3, 7, 6 to 7"})
  void aSoleVoterThatHasLostAnFsyncedEntryDoesNotStart(int tornBytes, long recordedEnd, String lost)
      throws IOException {
    zeroFrom(offsets.get(6) + tornBytes);
    LogRecovery recovery = new LogRecovery(group, OptionalLong.of(recordedEnd));

    assertThatThrownBy(() -> recovery.requireAtMostTorn(NO_SNAPSHOT))
        .isInstanceOf(LogDamagedException.class)
        .hasMessageContaining("lost fsynced entries: " + lost + ",")
        .hasMessageContaining("cluster recover");
  }

  /** After a power cut the record lags or is exact. */
  @ParameterizedTest
  @ValueSource(longs = {2, 5})
  void aSoleVoterStartsAfterATornWriteOfSeveralEntries(long recordedEnd) throws IOException {
    zeroFrom(offsets.get(6) + 3);
    LogRecovery recovery = new LogRecovery(group, OptionalLong.of(recordedEnd));

    recovery.requireAtMostTorn(NO_SNAPSHOT);

    assertThat(recovery.repair(NO_SNAPSHOT)).isEqualTo(5);
    assertThat(segment).hasSize(offsets.get(6));
  }

  private void zeroFrom(int offset) throws IOException {
    byte[] bytes = Files.readAllBytes(segment);
    Arrays.fill(bytes, offset, bytes.length, (byte) 0);
    Files.write(segment, bytes);
  }

  @Test
  void aScanIsOutdatedOnceAnotherProcessHasChangedTheLog() throws IOException {
    LogRecovery recovery = new LogRecovery(group, OptionalLong.empty());
    assertThat(recovery.isOutdated()).isFalse();

    Files.move(segment, segment.resolveSibling("log_0-9"));

    assertThat(recovery.isOutdated()).isTrue();
  }

  @Test
  void entriesThatASnapshotHoldsAreNotMissing() throws IOException {
    LogRecovery recovery = new LogRecovery(group, OptionalLong.of(12));

    assertThat(recovery.loss(NO_SNAPSHOT)).contains("the log has lost fsynced entries: 10 to 12");
    assertThat(recovery.loss(TermIndex.valueOf(1, 12))).isEmpty();
  }
}
