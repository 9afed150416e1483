package io.rialto.node.backup;

import com.google.common.collect.Lists;
import io.rialto.node.backup.BackupFolder.Records;
import io.rialto.node.raft.ratis.LogFiles;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.node.store.Directories;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupRange;
import io.rialto.proto.cluster.BackupRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What is intact in a backup folder, and which points can be restored from it: those with an intact
 * checkpoint at or before them, and intact log from there to a known state hash at or after them.
 * It judges by checksums, reads a file only when it is asked about it, and changes nothing.
 */
final class Inventory {
  private final BackupFolder folder;
  private final FileChecks checks;
  private final Records records;
  private final List<LogSegment> log;

  /** Files of checkpoints that are not in their places yet, by those places. */
  private final Map<Path, Path> staged;

  /** Consecutive intact pieces of the log, and the last entry that they reach. */
  record Chain(List<LogSegment> files, long end) {}

  private Inventory(
      BackupFolder folder,
      FileChecks checks,
      Records records,
      List<LogSegment> log,
      Map<Path, Path> staged) {
    this.folder = folder;
    this.checks = checks;
    this.records = records;
    this.log = log.stream().sorted(Comparator.comparingLong(LogSegment::start)).toList();
    this.staged = staged;
  }

  static Inventory of(BackupFolder folder, FileChecks checks) throws IOException {
    return new Inventory(
        folder, checks, folder.records(BackupFolder.RECORD), folder.logFiles(), Map.of());
  }

  /** The folder as it will be with one more backup, this log and these files. */
  Inventory with(BackupRecord next, List<LogSegment> nextLog, Map<Path, Path> nextFiles) {
    List<BackupRecord> all = new ArrayList<>(records.good());
    all.add(next);
    Map<Path, String> damaged = new LinkedHashMap<>(records.damaged());
    damaged.remove(folder.place(next, BackupFolder.RECORD));
    return new Inventory(folder, checks, new Records(all, damaged), nextLog, nextFiles);
  }

  BackupFolder folder() {
    return folder;
  }

  Records records() {
    return records;
  }

  List<LogSegment> log() {
    return log;
  }

  /** The backups whose records are intact, in order. */
  List<BackupContents> backups() {
    return records.good().stream().map(BackupRecord::getContents).toList();
  }

  /** The last entry of the last intact record; 0 if there is none. */
  long lastRecorded() {
    return records.last().map(last -> last.getContents().getLastLogIndex()).orElse(0L);
  }

  /** The last entry that a record names, counting those damaged since the last backup. */
  long top() {
    List<String> known =
        records.last().<List<String>>map(BackupRecord::getLostFilesList).orElse(List.of());
    return records.damaged().keySet().stream()
        .filter(file -> !known.contains(relative(file)))
        .mapToLong(RecordFile::lastIndex)
        .reduce(lastRecorded(), Math::max);
  }

  String relative(Path file) {
    return folder.root().relativize(file).toString();
  }

  /** Each once, oldest first, intact or not. */
  List<BackupCheckpoint> checkpoints() {
    return backups().stream()
        .map(BackupContents::getCheckpoint)
        .distinct()
        .sorted(Comparator.comparingLong(BackupCheckpoint::getLogIndex))
        .toList();
  }

  Optional<String> fault(BackupFile file) throws IOException {
    return checks.fault(location(file), file);
  }

  Optional<String> fault(LogSegment segment) throws IOException {
    return checks.fault(segment);
  }

  /** What is wrong with a checkpoint's files, by their places. */
  Map<Path, String> faults(BackupCheckpoint checkpoint) throws IOException {
    Map<Path, String> faults = new LinkedHashMap<>();
    for (BackupFile file : checkpoint.getFilesList()) {
      Path place = folder.place(file);
      fault(file).ifPresent(fault -> faults.put(place, fault));
    }
    return faults;
  }

  boolean isIntact(BackupCheckpoint checkpoint) throws IOException {
    return faults(checkpoint).isEmpty();
  }

  /** Whether a checkpoint is intact, and so is the log from there to an entry. */
  boolean leadsTo(BackupCheckpoint checkpoint, long last) throws IOException {
    return chain(checkpoint.getLogIndex(), last).end() >= last && isIntact(checkpoint);
  }

  private Path location(BackupFile file) throws IOException {
    Path place = folder.place(file);
    return staged.getOrDefault(place, place);
  }

  /** Lays an intact checkpoint's files out under their names, as hard links or else as copies. */
  void layOut(BackupCheckpoint checkpoint, Path directory) throws IOException {
    Files.createDirectories(directory);
    for (BackupFile file : checkpoint.getFilesList()) {
      Directories.linkOrCopy(directory.resolve(file.getName()), location(file));
    }
  }

  /** The fixed jars that took over at halting entries, of whichever backup has them. */
  Takeovers takeovers() throws IOException {
    Takeovers takeovers = new Takeovers();
    for (BackupCheckpoint checkpoint : checkpoints()) {
      for (BackupFile file : checkpoint.getFilesList()) {
        takeovers.add(file.getName(), location(file));
      }
    }
    return takeovers;
  }

  /** The intact log that follows an entry without a gap, up to the last wanted entry at most. */
  Chain chain(long after, long last) throws IOException {
    List<LogSegment> files = new ArrayList<>();
    long end = after;
    for (LogSegment segment : log) {
      if (end >= last || segment.start() > end + 1) {
        break;
      }
      if (segment.end() > end && fault(segment).isEmpty()) {
        files.add(segment);
        end = segment.end();
      }
    }
    return new Chain(files, Math.max(after, Math.min(end, last)));
  }

  /** The entries in intact files that the records account for. Reads all of them. */
  Ranges intactLog() throws IOException {
    long top = top();
    Ranges intact = new Ranges();
    for (LogSegment segment : log) {
      if (segment.end() <= top && fault(segment).isEmpty()) {
        intact.add(segment.start(), segment.end());
      }
    }
    return intact;
  }

  /** Reads the whole folder. */
  Ranges restorable() throws IOException {
    Ranges restorable = new Ranges();
    for (BackupCheckpoint checkpoint : checkpoints()) {
      if (!restorable.contains(checkpoint.getLogIndex()) && isIntact(checkpoint)) {
        restorable.add(checkpoint.getLogIndex(), lastProvable(checkpoint.getLogIndex()));
      }
    }
    return restorable;
  }

  /** The last entry with a known state hash that the log leads to from a checkpoint. */
  long lastProvable(long checkpoint) throws IOException {
    Chain chain = chain(checkpoint, top());
    long provable =
        backups().stream()
            .mapToLong(BackupContents::getLastLogIndex)
            .filter(last -> last <= chain.end())
            .reduce(checkpoint, Math::max);
    for (LogSegment segment : Lists.reverse(chain.files())) {
      if (segment.end() <= provable) {
        break;
      }
      provable = Math.max(provable, LogFiles.lastReported(segment));
    }
    return Math.min(provable, chain.end());
  }

  /** From the oldest checkpoint to the last record's end. */
  Ranges span() {
    return checkpoints().isEmpty()
        ? new Ranges()
        : new Ranges().add(checkpoints().get(0).getLogIndex(), top());
  }

  /** With the log times of the bounds, where a record has them. */
  String describe(Ranges ranges) {
    return ranges.isEmpty()
        ? "nothing"
        : ranges.list().stream().map(this::describe).collect(Collectors.joining("; "));
  }

  String describe(BackupRange range) {
    long first = range.getFirstLogIndex();
    long last = range.getLastLogIndex();
    return "log index " + point(first) + (first == last ? "" : " to " + point(last));
  }

  private String point(long index) {
    for (BackupContents backup : backups()) {
      if (backup.getLastLogIndex() == index) {
        return index + " (" + Instant.ofEpochMilli(backup.getLogTimeMillis()) + ")";
      }
      if (backup.getCheckpoint().getLogIndex() == index) {
        return index + " (" + Instant.ofEpochMilli(backup.getCheckpoint().getLogTimeMillis()) + ")";
      }
    }
    return Long.toString(index);
  }
}
