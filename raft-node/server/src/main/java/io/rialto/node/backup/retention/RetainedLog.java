package io.rialto.node.backup.retention;

import io.rialto.files.DurableFiles;
import io.rialto.node.clock.ClockLimits;
import io.rialto.node.directory.DataFile;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.store.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Log files that the next backup into some folder needs: linked aside before the engine deletes
 * them, and let go once each folder that has a {@link BackupMark} has them. Without a mark none is
 * kept.
 *
 * <p>Only files whose entries are all applied are linked: the engine may still cut others short, in
 * place. What is kept beyond the engine's own log has a bound; what is let go for it is a gap that
 * the next backup begins behind, and an alarm. Thread-safe.
 */
public final class RetainedLog {
  private static final Logger LOG = LoggerFactory.getLogger(RetainedLog.class);

  /** In the engine's directory of a group, on the same file system. */
  static final String DIRECTORY = DataFile.RETAINED_LOG.fileName();

  private static final String MARK = DataFile.BACKUP_PROGRESS.fileName();
  private static final String SENT = "sent-";

  private final Path engineLog;
  private final Path directory;
  private final long bytesMax;
  private final BackupMarks marks;
  private final LongSupplier nowMillis;

  /**
   * @param group the engine's directory of a group
   * @param bytesMax kept beyond the engine's own log
   * @param nowMillis milliseconds since 1970
   */
  RetainedLog(Path group, long bytesMax, LongSupplier nowMillis) throws IOException {
    this.engineLog = DataFile.LOG.inGroup(group);
    this.directory = group.resolve(DIRECTORY);
    this.bytesMax = bytesMax;
    this.nowMillis = nowMillis;
    this.marks = new BackupMarks(directory.resolve(MARK));
    deleteSent();
  }

  /** With room for what {@link Limits} says. */
  public static RetainedLog in(Path group) throws IOException {
    long diskBytes = Files.getFileStore(group).getTotalSpace();
    return new RetainedLog(
        group,
        Math.min(
            BackupLimits.BACKUP_LOG_BYTES_MAX,
            diskBytes / 100 * BackupLimits.BACKUP_LOG_PERCENT_MAX),
        System::currentTimeMillis);
  }

  /** What a call was sending when the node died. */
  private void deleteSent() throws IOException {
    if (Files.isDirectory(directory)) {
      try (Stream<Path> inside = Files.list(directory)) {
        for (Path path : inside.toList()) {
          if (path.getFileName().toString().startsWith(SENT)) {
            Directories.deleteFully(path);
          }
        }
      }
    }
  }

  /** Where the files of one call may be linked; to be deleted by it. */
  public Path forCall(String name) {
    return directory.resolve(SENT + name);
  }

  public synchronized BackupMark latest() {
    return marks.latest();
  }

  /**
   * To be called before the engine deletes files. A failure costs the next backup its continuity,
   * and the node nothing.
   *
   * @param appliedIndex the last entry that this node has applied
   */
  public synchronized void keep(long appliedIndex) {
    try {
      long held = heldByAll();
      for (LogSegment segment : LogSegment.in(engineLog)) {
        if (!segment.open() && segment.end() <= appliedIndex && segment.end() > held) {
          link(segment);
        }
      }
      letGoOfTooMuch();
      letGoOfUnneeded();
    } catch (IOException e) {
      LOG.warn("backup: log files could not be kept for the next one", e);
    }
  }

  private void link(LogSegment segment) throws IOException {
    Path link = directory.resolve(segment.file().getFileName());
    if (!Files.exists(link)) {
      Files.createLink(link, segment.file());
    }
  }

  private void letGoOfTooMuch() throws IOException {
    List<LogSegment> alone = keptAlone();
    long bytes = bytes(alone);
    long lostIndex = 0;
    for (LogSegment oldest : alone) {
      if (bytes <= bytesMax) {
        break;
      }
      bytes -= Files.size(oldest.file());
      Files.delete(oldest.file());
      lostIndex = oldest.end();
    }
    if (lostIndex > 0) {
      marks.lostThrough(lostIndex);
    }
  }

  /** The files that the engine has deleted: they alone take room. */
  public synchronized List<LogSegment> keptAlone() throws IOException {
    List<LogSegment> engines = LogSegment.in(engineLog);
    long start = engines.isEmpty() ? Long.MAX_VALUE : engines.get(0).start();
    return LogSegment.in(directory).stream().filter(kept -> kept.end() < start).toList();
  }

  private static long bytes(List<LogSegment> segments) throws IOException {
    long bytes = 0;
    for (LogSegment segment : segments) {
      bytes += Files.size(segment.file());
    }
    return bytes;
  }

  /** Bytes that are kept beyond the engine's own log. */
  public synchronized long bytes() {
    try {
      return bytes(keptAlone());
    } catch (IOException e) {
      LOG.debug("files of the log come and go", e);
      return 0;
    }
  }

  /** The last entry that no folder waits for. A trial that has a gap already waits no longer. */
  private long heldByAll() {
    return marks.current(nowMillis.getAsLong()).stream()
        .filter(
            mark -> mark.logIndex() > 0 && !(mark.isTrial() && marks.lostIndex() > mark.logIndex()))
        .mapToLong(BackupMark::logIndex)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private void letGoOfUnneeded() throws IOException {
    long held = heldByAll();
    for (LogSegment kept : LogSegment.in(directory)) {
      if (kept.end() <= held) {
        Files.delete(kept.file());
      }
    }
  }

  /** Notes how a backup ended: what only its folder needed is let go. */
  public synchronized void backedUp(BackupMark taken, long appliedIndex) throws IOException {
    marks.put(taken, appliedIndex, nowMillis.getAsLong());
    letGoOfUnneeded();
  }

  /** Deletes a damaged segment. The next backup takes those entries from another node. */
  public synchronized void discard(LogSegment segment) throws IOException {
    DurableFiles.delete(segment.file());
  }

  /** No more backups go to a folder. */
  public synchronized void forget(String folder, long appliedIndex) throws IOException {
    marks.forget(folder, appliedIndex);
    letGoOfUnneeded();
  }

  public synchronized KnownMarks known() {
    return marks.known();
  }

  /** Adds what another node knows of the backups. */
  public synchronized void learn(KnownMarks other) throws IOException {
    if (marks.learn(other, nowMillis.getAsLong())) {
      letGoOfUnneeded();
    }
  }

  /**
   * The file that holds an entry, the engine's or one kept aside; empty if neither has it any more.
   */
  public synchronized Optional<LogSegment> holding(long index) throws IOException {
    List<LogSegment> all = new ArrayList<>(LogSegment.in(directory));
    all.addAll(LogSegment.in(engineLog));
    return all.stream()
        .filter(segment -> segment.start() <= index && (segment.open() || index <= segment.end()))
        .findFirst();
  }

  /** What is wrong with the cluster's backups, in words; null while nothing is. */
  public synchronized String alarm() {
    long now = nowMillis.getAsLong();
    return marks.current(now).stream()
        .flatMap(mark -> alarm(mark, now).map(text -> "backup: " + text + mark.advice()).stream())
        .findFirst()
        .orElse(null);
  }

  private Optional<String> alarm(BackupMark mark, long now) {
    String every =
        Duration.ofMillis(mark.everyMillis()).toString().substring(2).toLowerCase(Locale.ROOT);
    if (mark.logIndex() == 0) {
      return Optional.of("none has succeeded yet, and one was to be made every " + every);
    }
    if (marks.lostIndex() > mark.logIndex() && !mark.isTrial()) {
      return Optional.of(
          "the log up to entry "
              + marks.lostIndex()
              + " was let go before a backup had it, since more than "
              + bytesMax
              + " bytes waited: no moment between entry "
              + mark.logIndex()
              + " and the next backup can be restored");
    }
    // A time in the future would silence the alarm until then.
    boolean isFuture =
        mark.timeMillis() - now > 2 * mark.everyMillis() + ClockLimits.LOG_TIME_AHEAD_MILLIS_MAX;
    if (mark.isScheduled() && (isFuture || now - mark.timeMillis() > 2 * mark.everyMillis())) {
      return Optional.of(
          "the last good one is of "
              + Instant.ofEpochMilli(mark.timeMillis()).truncatedTo(ChronoUnit.SECONDS)
              + ", and one was to be made every "
              + every);
    }
    return Optional.empty();
  }

  /** The bytes of a file of the log; empty if it has another name or place by now. */
  public static Optional<byte[]> read(LogSegment segment) throws IOException {
    try {
      return Optional.of(Files.readAllBytes(segment.file()));
    } catch (NoSuchFileException closedOrLetGo) {
      return Optional.empty();
    }
  }
}
