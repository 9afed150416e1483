package io.rialto.node.raft.ratis;

import io.rialto.node.directory.DataFile;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.raft.ratis.floor.LogEnd;
import io.rialto.node.raft.ratis.floor.VoteFloor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks through the Raft log before the engine does.
 *
 * <p>The engine is set to go on after a bad checksum, because a crash in the middle of a write
 * leaves one; it then drops the rest of the file, whatever that is. So the two cases are told apart
 * here. The end of the newest file may be torn, and is cut off. Damage to the last entry looks the
 * same, so {@link VoteFloor} then restricts the node's votes. With damage anywhere else, the node
 * refuses to start.
 *
 * <p>So a start reads the retained log twice, here and when Ratis indexes it. A lower {@code
 * --log-entries-kept} shortens both reads.
 */
public final class LogScan {
  private static final Logger LOG = LoggerFactory.getLogger(LogScan.class);

  /**
   * What the log holds.
   *
   * @param lastIndex of the last whole entry, -1 if there is none
   * @param tornBytes what the engine will cut off behind it, 0 if the log ends cleanly
   * @param last the last whole entry, null if there is none
   * @param lastOfMachine the last that is the trading machine's, not the engine's; null if there is
   *     none
   */
  public record Found(
      long lastIndex, long tornBytes, LogEntryProto last, LogEntryProto lastOfMachine) {

    static final Found NOTHING = new Found(-1, 0, null, null);

    /** With the entries of the files before, where the newest ones hold none. */
    private Found after(Found before) {
      return new Found(
          lastIndex,
          tornBytes,
          last == null ? before.last : last,
          lastOfMachine == null ? before.lastOfMachine : lastOfMachine);
    }
  }

  private LogScan() {}

  /**
   * Reads every file of the log.
   *
   * @param directory the engine's directory of log files; may be missing
   * @throws LogDamagedException naming file, offset and what to do
   */
  public static Found check(Path directory) throws IOException {
    return check(directory, LogEnd.UNKNOWN);
  }

  /** The same for a log that was fsynced up to an index. After it, a power cut can leave holes. */
  static Found check(Path directory, long syncedIndex) throws IOException {
    return check(LogSegment.in(directory), syncedIndex);
  }

  /**
   * The fewest oldest segments without which the log is intact and still continues a snapshot.
   *
   * @param snapshotIndex -1 if there is no snapshot
   * @param neededIndex an entry that snapshot or log must reach
   * @return empty if the damage reaches further
   */
  public static Optional<List<LogSegment>> damagedPrefix(
      Path group, long snapshotIndex, long neededIndex) throws IOException {
    List<LogSegment> segments = LogSegment.in(DataFile.LOG.inGroup(group));
    OptionalLong end = new LogEnd(group, () -> true).read();
    long recorded = end.orElse(0);
    if (segments.isEmpty()) {
      return Math.max(neededIndex, recorded) <= snapshotIndex
          ? Optional.of(segments)
          : Optional.empty();
    }
    for (int kept = 0;
        kept < segments.size() && segments.get(kept).start() <= snapshotIndex + 1;
        kept++) {
      try {
        long lastIndex =
            check(segments.subList(kept, segments.size()), end.orElse(LogEnd.UNKNOWN)).lastIndex();
        boolean isComplete = Math.max(lastIndex, snapshotIndex) >= Math.max(neededIndex, recorded);
        return isComplete ? Optional.of(segments.subList(0, kept)) : Optional.empty();
      } catch (LogDamagedException e) {
        LOG.debug("the log cannot begin with {}", segments.get(kept).file(), e);
      }
    }
    return Optional.empty();
  }

  private static Found check(List<LogSegment> segments, long syncedIndex) throws IOException {
    Found found = Found.NOTHING;
    for (int i = 0; i < segments.size(); i++) {
      LogSegment segment = segments.get(i);
      if (i > 0 && segment.start() != found.lastIndex() + 1) {
        throw new LogDamagedException(
            segment.file(),
            0,
            "it starts with entry "
                + segment.start()
                + ", but the file before it ends with entry "
                + found.lastIndex());
      }
      found = check(segment, i == segments.size() - 1, syncedIndex).after(found);
    }
    return found;
  }

  private static Found check(LogSegment segment, boolean newest, long syncedIndex)
      throws IOException {
    SegmentScan scan = SegmentScan.read(segment.file(), segment.start());
    if (segment.open() && newest) {
      return checkNewest(segment, scan, syncedIndex);
    }
    if (segment.open()) {
      throw damaged(segment, scan, "it is unfinished, but another file follows it");
    }
    if (scan.fault() != null) {
      throw damaged(segment, scan, scan.fault() + ", in a finished file");
    }
    if (scan.lastIndex() != segment.end()) {
      throw damaged(
          segment, scan, "it ends with entry " + scan.lastIndex() + ", not as its name says");
    }
    return new Found(scan.lastIndex(), 0, scan.lastEntry(), scan.lastOfMachine());
  }

  private static Found checkNewest(LogSegment segment, SegmentScan scan, long syncedIndex)
      throws IOException {
    boolean torn = scan.fault() != null;
    if (torn && !scan.headerIsWhole()) {
      throw damaged(segment, scan, scan.fault());
    }
    if (torn && scan.lastIndex() < syncedIndex && scan.entriesBehind()) {
      throw damaged(segment, scan, "unreadable, but whole entries follow");
    }
    if (torn) {
      LOG.warn(
          "{} is torn at byte {}, after entry {}", segment.file(), scan.end(), scan.lastIndex());
    }
    return new Found(
        scan.lastIndex(), torn ? scan.bytesBehind() : 0, scan.lastEntry(), scan.lastOfMachine());
  }

  private static LogDamagedException damaged(LogSegment segment, SegmentScan scan, String what) {
    return new LogDamagedException(
        segment.file(), scan.end(), what + " (the last whole entry is " + scan.lastIndex() + ")");
  }
}
