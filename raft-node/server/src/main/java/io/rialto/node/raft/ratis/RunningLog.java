package io.rialto.node.raft.ratis;

import io.rialto.node.process.Reasons;
import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.store.Corruption;
import io.rialto.node.store.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.function.LongConsumer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;

/** Verifies and purges the segments of a log that Ratis is writing. Any thread; the calls block. */
public final class RunningLog {
  /** Ratis renames a segment when it is full or truncated, so one failed read proves nothing. */
  private static final int READS_MAX = 3;

  private static final long PREALLOCATED_BYTES = 1 << 20;

  private final RaftServer.Division server;
  private final RaftLog log;
  private final Path directory;

  public RunningLog(RaftServer.Division server) {
    this.server = server;
    log = server.getRaftLog();
    directory = server.getRaftStorage().getStorageDir().getCurrentDir().toPath();
  }

  /**
   * Whether the log shows that this entry is part of its history. A snapshot shows that only if it
   * is of the same term, whose one leader wrote both: a later leader may have lacked the entry.
   */
  public boolean proves(long term, long index) {
    TermIndex own = log.getTermIndex(index);
    if (own != null) {
      return own.getTerm() == term;
    }
    SnapshotInfo snapshot = server.getStateMachine().getLatestSnapshot();
    return snapshot != null && snapshot.getIndex() >= index && snapshot.getTerm() == term;
  }

  /** A stretch of the log that ends at an index, and what is wrong with its file. */
  public record Stretch(long lastIndex, Optional<String> fault) {}

  /**
   * Reads all committed entries from the disk.
   *
   * @param reading is told the size of each segment that was read, and may block
   * @return the damaged stretches, oldest first
   */
  public List<Stretch> verify(LongConsumer reading) throws IOException {
    List<Stretch> damaged = new ArrayList<>();
    long last = Math.min(log.getLastCommittedIndex(), log.getFlushIndex());
    long next = log.getStartIndex();
    while (next >= 0 && next <= last) {
      Stretch stretch = read(next, last, reading);
      for (int reads = 1; reads < READS_MAX && stretch.fault().isPresent(); reads++) {
        stretch = read(next, last, reading);
      }
      if (stretch.fault().isPresent() && log.getTermIndex(next) != null) {
        damaged.add(stretch);
      }
      next = Math.max(stretch.lastIndex() + 1, log.getStartIndex());
    }
    return damaged;
  }

  /** Reads the closed segment that holds the next entry to apply. Ratis may have stopped. */
  public Optional<LogDamagedException> unappliedDamage() throws IOException {
    long next = server.getInfo().getLastAppliedIndex() + 1;
    for (LogSegment segment : LogSegment.in(directory)) {
      if (!segment.open() && segment.start() <= next && next <= segment.end()) {
        return fault(segment, segment.end(), bytes -> {})
            .map(fault -> new LogDamagedException(directory, fault));
      }
    }
    return Optional.empty();
  }

  private Stretch read(long first, long last, LongConsumer reading) throws IOException {
    Optional<LogSegment> found =
        LogSegment.in(directory).stream().filter(segment -> segment.start() >= first).findFirst();
    if (found.isEmpty() || found.get().start() > first) {
      long end = found.map(following -> Math.min(following.start() - 1, last)).orElse(last);
      return new Stretch(
          end,
          Optional.of(
              directory
                  + ": the segment that begins with entry "
                  + first
                  + " is missing or empty"));
    }
    LogSegment segment = found.get();
    long end = segment.open() ? last : Math.min(segment.end(), last);
    return new Stretch(end, fault(segment, end, reading));
  }

  /** Empty if a segment holds all of its entries up to an index. */
  public static Optional<String> fault(LogSegment segment, long lastIndex, LongConsumer reading)
      throws IOException {
    try {
      SegmentScan scan = SegmentScan.read(segment.file(), segment.start());
      reading.accept(scan.end());
      return scan.lastIndex() >= lastIndex
          ? Optional.empty()
          : Optional.of(
              segment.file()
                  + ": entry "
                  + (scan.lastIndex() + 1)
                  + " at byte "
                  + scan.end()
                  + " is damaged or missing");
    } catch (IOException e) {
      if (e instanceof NoSuchFileException || Corruption.isUnreadable(e)) {
        return Optional.of(segment.file() + ": " + Reasons.of(e));
      }
      throw e;
    }
  }

  /** Makes the next entry begin a new segment, so that the open one can be purged. */
  public void closeSegment() throws IOException {
    synchronized (server) {
      fillSegment();
    }
  }

  private void fillSegment() throws IOException {
    Lock lock = RatisInternals.logLock(log).writeLock();
    lock.lock();
    try {
      OptionalLong start = RatisInternals.fillOpenSegment(log);
      if (start.isPresent() && start.getAsLong() <= log.getFlushIndex()) {
        // Ratis halts if the file that it is about to rename has vanished.
        Files.write(
            directory.resolve("log_inprogress_" + start.getAsLong()),
            new byte[0],
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
      }

    } finally {
      lock.unlock();
    }
  }

  /**
   * Deletes the closed segments up to the one that holds an index, as far as the snapshot covers
   * them.
   */
  public void purgeThrough(long index, long snapshotIndex) throws IOException {
    long following =
        LogSegment.in(directory).stream()
            .mapToLong(LogSegment::start)
            .filter(start -> start > index)
            .min()
            .orElse(Long.MAX_VALUE);
    CompletableFuture<?> purged;
    synchronized (server) {
      // After a restart, the apply thread may still have entries to pass.
      long covered = Math.min(snapshotIndex, server.getInfo().getLastAppliedIndex());
      purged = RatisInternals.purge(log, Math.min(following - 1, covered));
    }
    purged.join();
  }

  /** Whether closing and purging segments would free more than Ratis preallocates for a new one. */
  public boolean isWorthPurging() throws IOException {
    return LogSegment.in(directory).size() > 1
        || Directories.bytesIn(directory) > 2 * PREALLOCATED_BYTES;
  }
}
