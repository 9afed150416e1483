package io.rialto.node.backup;

import io.rialto.files.DurableFiles;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.store.Directories;
import io.rialto.node.store.PrivateFiles;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A backup on its way into a locked folder. Its files wait in a work directory until it is
 * verified, so one that fails leaves the folder as it was. Then they are renamed into place, and
 * renaming the record commits it.
 */
final class Staging implements Closeable {
  private final Inventory before;
  private final BackupFolder folder;
  private final Path work;

  /** The work directory, which has the layout of a folder. */
  private final BackupFolder fetched;

  /** Fetched files that the folder lacks, by their places in it. */
  private final Map<Path, Path> incoming = new LinkedHashMap<>();

  /** Files of the folder that are in their way. */
  private final Set<Path> displaced = new LinkedHashSet<>();

  Staging(Inventory before) throws IOException {
    this.before = before;
    this.folder = before.folder();
    this.work = folder.work();
    this.fetched = new BackupFolder(work);
  }

  /** A directory for scratch files, which goes with the rest. */
  Path scratch() {
    return work.resolve("scratch");
  }

  /** Where a file that a node sends is written. */
  Path place(BackupFile file) throws IOException {
    Path place = fetched.place(file);
    PrivateFiles.createDirectory(place.getParent());
    return place;
  }

  /**
   * Decides which fetched files join the folder, and which of its files make way.
   *
   * @param firstFetched the first entry that the node sent
   * @return the folder as {@link #commit} would leave it
   */
  Inventory plan(BackupRecord next, long firstFetched) throws IOException {
    incoming.clear();
    displaced.clear();
    List<LogSegment> log = planLog(firstFetched, next.getContents().getLastLogIndex());
    Map<Path, Path> files = new LinkedHashMap<>();
    Inventory unchanged = before.with(next, log, Map.of());
    for (BackupCheckpoint checkpoint : unchanged.checkpoints()) {
      for (BackupFile file : checkpoint.getFilesList()) {
        if (Files.exists(fetched.place(file)) && unchanged.fault(file).isPresent()) {
          files.put(folder.place(file), fetched.place(file));
        }
      }
    }
    incoming.putAll(files);
    return before.with(next, log, files);
  }

  private List<LogSegment> planLog(long first, long last) throws IOException {
    List<LogSegment> log = new ArrayList<>();
    Ranges held = new Ranges();
    long recorded = before.lastRecorded();
    long top = before.top();
    for (LogSegment segment : before.log()) {
      boolean overlaps = segment.start() <= last && segment.end() >= first;
      // What no record accounts for may be another cluster's, and must not be replayed.
      boolean isRecorded =
          segment.end() <= recorded || (segment.end() <= top && segment.start() < first);
      if (!overlaps) {
        log.add(segment);
      } else if (isRecorded && before.fault(segment).isEmpty()) {
        log.add(segment);
        held.add(segment.start(), segment.end());
      } else if (isRecorded && segment.start() < first) {
        // Damaged, but all that is left of its first entries.
        log.add(segment);
      } else {
        displaced.add(segment.file());
      }
    }
    for (LogSegment piece : fetched.logFiles()) {
      if (!held.encloses(piece.start(), piece.end())) {
        log.add(piece);
        incoming.put(folder.log().resolve(piece.file().getFileName()), piece.file());
      }
    }
    return log;
  }

  /** Carries the latest plan out. The backup is durable when this returns. */
  void commit(BackupRecord record, Consumer<String> remarks) throws IOException {
    // Writing comes first: after it, a full disk can hardly stop the rest half way.
    Path written = work.resolve("record");
    DurableFiles.write(
        written, DurableFiles.OWNER_ONLY, out -> out.write(RecordFile.bytes(record)));
    Path committed = folder.place(record, BackupFolder.RECORD);
    Path pending = folder.place(record, BackupFolder.RETIRED);
    makeWay(List.of(committed, pending), remarks);
    DurableFiles.move(written, pending);
    for (Map.Entry<Path, Path> file : incoming.entrySet()) {
      rename(file.getValue(), file.getKey());
    }
    Directories.sync(folder.log());
    Directories.sync(folder.files());
    DurableFiles.move(pending, committed);
  }

  /** Deletes what a record shows to be Rialto's, and moves anything else aside. */
  private void makeWay(List<Path> recordPlaces, Consumer<String> remarks) throws IOException {
    Set<Path> inTheWay = new LinkedHashSet<>(displaced);
    inTheWay.addAll(incoming.keySet());
    inTheWay.addAll(recordPlaces);
    inTheWay.removeIf(file -> !Files.exists(file, LinkOption.NOFOLLOW_LINKS));
    if (inTheWay.isEmpty()) {
      return;
    }
    List<BackupRecord> retired = folder.records(BackupFolder.RETIRED).good();
    List<BackupRecord> witnesses = new ArrayList<>(before.records().good());
    witnesses.addAll(retired);
    Set<Path> own = new Pruning(folder).filesOf(witnesses);
    retired.forEach(record -> own.add(folder.place(record, BackupFolder.RETIRED)));
    Path aside = null;
    for (Path file : inTheWay) {
      if (own.contains(file) && Files.isRegularFile(file)) {
        Files.delete(file);
        continue;
      }
      if (aside == null) {
        aside = Files.createTempDirectory(folder.root(), "set-aside-", PrivateFiles.DIRECTORY);
      }
      rename(file, aside.resolve(file.getFileName()));
      remarks.accept(file + " was in the way and is part of no backup: moved it to " + aside);
    }
  }

  static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void close() throws IOException {
    Directories.deleteFully(work);
  }
}
