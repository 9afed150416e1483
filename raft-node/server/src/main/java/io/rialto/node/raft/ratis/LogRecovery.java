package io.rialto.node.raft.ratis;

import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.raft.ratis.floor.LogEnd;
import io.rialto.ratis.StoredVote;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Brings the log's files into a state that Ratis can trust, before it opens them: durable, without
 * a torn tail, and continuing the snapshot. A crash at any step leaves a log that can be recovered
 * again.
 */
final class LogRecovery {
  private final Path group;
  private final Path directory;
  private final OptionalLong recordedEnd;
  private final LogScan.Found found;
  private final Map<Path, FileTime> scanned;

  /** Only reads, because Ratis has not locked the directory yet. */
  LogRecovery(Path group, OptionalLong recordedEnd) throws IOException {
    this.group = group;
    this.recordedEnd = recordedEnd;
    directory = DataFile.LOG.inGroup(group);
    scanned = modificationTimes();
    found = LogScan.check(directory, recordedEnd.orElse(LogEnd.UNKNOWN));
    Optional<String> voteFault =
        voteFault(directory, found.last() == null ? 0 : found.last().getTerm());
    if (voteFault.isPresent()) {
      throw new LogDamagedException(directory, voteFault.get());
    }
  }

  /**
   * A term below the log's shows damage in a file that an earlier release wrote without a checksum.
   */
  static Optional<String> voteFault(Path directory, long logTerm) throws IOException {
    Path file = directory.resolve(StoredVote.FILE);
    boolean isDamaged =
        Files.exists(file) && StoredVote.term(Files.readAllBytes(file)).orElse(-1) < logTerm;
    return isDamaged
        ? Optional.of(StoredVote.FILE + ", which holds the term and the vote, is corrupt")
        : Optional.empty();
  }

  /** Of the first entry; -1 if there is none. */
  long firstIndex() throws IOException {
    return LogSegment.in(directory).stream().mapToLong(LogSegment::start).findFirst().orElse(-1);
  }

  /** Another process may have held the lock, and written to the log, since it was read. */
  boolean isOutdated() throws IOException {
    return !scanned.equals(modificationTimes());
  }

  private Map<Path, FileTime> modificationTimes() throws IOException {
    Map<Path, FileTime> times = new HashMap<>();
    for (LogSegment segment : LogSegment.in(directory)) {
      times.put(segment.file(), Files.getLastModifiedTime(segment.file()));
    }
    return times;
  }

  /** Of the last whole entry; -1 if there is none. */
  long lastIndex() {
    return found.last() == null ? -1 : found.lastIndex();
  }

  /** After a kill, what is readable may be only in the page cache. Ratis takes it for flushed. */
  void sync() throws IOException {
    for (LogSegment segment : LogSegment.in(directory)) {
      if (segment.open()) {
        DurableFiles.sync(segment.file());
      }
    }
    for (Path folder :
        List.of(directory, group, group.getParent(), group.getParent().getParent())) {
      DurableFiles.sync(folder);
    }
  }

  /** Why acknowledged entries may be missing; empty if nothing suggests it. */
  Optional<String> loss(TermIndex snapshot) {
    long end = Math.max(lastIndex(), snapshot.getIndex());
    boolean isTorn = found.tornBytes() > 0;
    return missing(recordedEnd, end)
        .or(() -> isTorn ? Optional.of("the log is torn after entry " + end) : Optional.empty());
  }

  /** Compares the record of the log's end with the last index that the node still has. */
  static Optional<String> missing(OptionalLong recordedEnd, long end) {
    long recorded = recordedEnd.orElse(end);
    if (recorded == LogEnd.UNKNOWN) {
      return Optional.of("the record of where the log ends is damaged");
    }
    return recorded > end
        ? Optional.of("the log has lost fsynced entries: " + new StoredLog.Range(end + 1, recorded))
        : Optional.empty();
  }

  /**
   * A sole voter can recover nothing, so it goes on only if no entry is gone that it knows was
   * fsynced. What a power cut tears lies after the recorded end.
   */
  void requireAtMostTorn(TermIndex snapshot) throws LogDamagedException {
    long end = Math.max(lastIndex(), snapshot.getIndex());
    long recorded = recordedEnd.orElse(end);
    if (recorded != LogEnd.UNKNOWN && recorded > end) {
      throw new LogDamagedException(
          directory, missing(recordedEnd, end).orElseThrow() + ", and no other voter has a copy");
    }
  }

  /**
   * Destroys the evidence of a {@link #loss}, which must have been recorded.
   *
   * @return the last index of log and snapshot
   */
  long repair(TermIndex snapshot) throws IOException {
    List<LogSegment> segments = LogSegment.in(directory);
    if (!segments.isEmpty() && segments.get(0).start() > snapshot.getIndex() + 1) {
      throw new LogDamagedException(
          group, "neither a snapshot nor a segment holds entry " + (snapshot.getIndex() + 1));
    }
    boolean continuesSnapshot =
        lastIndex() >= snapshot.getIndex() && !conflicts(segments, snapshot);
    long keptIndex = continuesSnapshot ? lastIndex() : -1;
    Collections.reverse(segments);
    for (LogSegment segment : segments) {
      if (segment.start() > keptIndex) {
        DurableFiles.delete(segment.file());
      } else if (segment.open()) {
        cutTornTail(segment.file());
      }
    }
    return Math.max(keptIndex, snapshot.getIndex());
  }

  private static boolean conflicts(List<LogSegment> segments, TermIndex snapshot)
      throws IOException {
    for (LogSegment segment : segments) {
      if (segment.start() <= snapshot.getIndex()
          && (segment.open() || snapshot.getIndex() <= segment.end())) {
        Set<TermIndex> entries = new HashSet<>();
        SegmentScan.read(
            Files.readAllBytes(segment.file()),
            segment.start(),
            (entry, begin, end) -> entries.add(TermIndex.valueOf(entry)));
        return !entries.contains(snapshot);
      }
    }
    return false;
  }

  private void cutTornTail(Path segment) throws IOException {
    if (found.tornBytes() > 0) {
      try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
        file.truncate(file.size() - found.tornBytes());
        file.force(true);
      }
    }
  }
}
