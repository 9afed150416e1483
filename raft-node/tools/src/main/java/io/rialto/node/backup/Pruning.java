package io.rialto.node.backup;

import io.rialto.node.raft.ratis.LogFiles;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.store.Directories;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupFile;
import io.rialto.proto.cluster.BackupRecord;
import io.rialto.proto.cluster.NodeStatus;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Deletes from a backup folder. A name proves nothing, since other programs name files by dates and
 * hashes too, so a file goes only if a record shows that Rialto wrote it. Nothing here needs free
 * space. The folder must be locked.
 */
final class Pruning {
  private final BackupFolder folder;

  Pruning(BackupFolder folder) {
    this.folder = folder;
  }

  /** Deletes what an interrupted backup or an interrupted pruning has left. */
  void tidy() throws IOException {
    for (Path work : folder.workDirectories()) {
      Directories.deleteFully(work);
    }
    List<BackupRecord> retired = folder.records(BackupFolder.RETIRED).good();
    if (!retired.isEmpty()) {
      delete(retired, BackupFolder.RETIRED, folder.backups());
    }
  }

  /**
   * Deletes the backups before the last intact one that is older than a time. Later points are
   * restored from that one, so a damaged backup never displaces a good one.
   *
   * @param hostMillis that time by the backup host's clock
   * @param steadyMillis that time in the cluster's steady time; a backup must be older by both
   * @return how many more backups the host's clock alone would have deleted
   */
  int forgetBefore(long hostMillis, long steadyMillis, FileChecks checks) throws IOException {
    Inventory inventory = Inventory.of(folder, checks);
    List<BackupRecord> all = inventory.records().good();
    int byHost = last(all, old -> old.getTakenMillis() < hostMillis);
    int base = Math.min(byHost, last(all, old -> steadyMillis(old.getContents()) < steadyMillis));
    int spared = byHost - base;
    while (base > 0 && !isRestorable(inventory, all.get(base))) {
      base--;
    }
    for (int i = 0; i < base; i++) {
      retire(all.get(i), all.subList(i + 1, all.size()));
    }
    Directories.sync(folder.recordDirectory());
    tidy();
    return spared;
  }

  /** Records are in log order, so all before an old one are older, whatever times they carry. */
  private static int last(List<BackupRecord> all, Predicate<BackupRecord> isOld) {
    return IntStream.range(0, all.size()).filter(i -> isOld.test(all.get(i))).max().orElse(0);
  }

  /** Earlier releases report no steady time; in their formats it equals log time. */
  static long steadyMillis(BackupContents backup) {
    return backup.getSteadyTimeMillis() == 0
        ? backup.getLogTimeMillis()
        : backup.getSteadyTimeMillis();
  }

  static long steadyMillis(NodeStatus node) {
    return node.getSteadyTimeMillis() == 0 ? node.getLogTimeMillis() : node.getSteadyTimeMillis();
  }

  private static boolean isRestorable(Inventory inventory, BackupRecord backup) throws IOException {
    return inventory.leadsTo(
        backup.getContents().getCheckpoint(), backup.getContents().getLastLogIndex());
  }

  private void retire(BackupRecord old, List<BackupRecord> later) throws IOException {
    try {
      Staging.rename(
          folder.place(old, BackupFolder.RECORD), folder.place(old, BackupFolder.RETIRED));
    } catch (FileSystemException directoryCannotGrow) {
      // The record goes last: a crash in between looks like damage until the next pruning.
      delete(List.of(old), BackupFolder.RECORD, later);
    }
  }

  /** Without a backup that stays it deletes nothing: this may be a copy that is still arriving. */
  private void delete(List<BackupRecord> going, String suffix, List<BackupRecord> staying)
      throws IOException {
    if (staying.isEmpty()) {
      return;
    }
    // The oldest that stays accounts for log that has outlived its own record.
    List<BackupRecord> witnesses = new ArrayList<>(going);
    witnesses.add(staying.get(0));
    Set<Path> unneeded = filesOf(witnesses);
    unneeded.removeAll(checkpointFiles(staying));
    long first =
        staying.stream()
            .mapToLong(backup -> backup.getContents().getCheckpoint().getLogIndex())
            .min()
            .orElseThrow();
    long last = staying.get(staying.size() - 1).getContents().getLastLogIndex();
    for (LogSegment segment : folder.logFiles()) {
      if (segment.end() > first && segment.start() <= last) {
        unneeded.remove(segment.file());
      }
    }
    for (Path file : unneeded) {
      Files.deleteIfExists(file);
    }
    for (BackupRecord record : going) {
      Files.delete(folder.place(record, suffix));
    }
  }

  /** The files that these backups account for: their checkpoints, and Raft log of their entries. */
  Set<Path> filesOf(List<BackupRecord> backups) throws IOException {
    Set<Path> files = checkpointFiles(backups);
    Ranges entries = new Ranges();
    for (BackupRecord backup : backups) {
      entries.add(Damage.firstEntry(backup.getContents()), backup.getContents().getLastLogIndex());
    }
    for (LogSegment segment : folder.logFiles()) {
      if (entries.contains(segment.end())
          && Files.isReadable(segment.file())
          && LogFiles.hasHeader(segment.file())) {
        files.add(segment.file());
      }
    }
    return files;
  }

  private Set<Path> checkpointFiles(List<BackupRecord> backups) throws IOException {
    Set<Path> files = new LinkedHashSet<>();
    for (BackupRecord backup : backups) {
      for (BackupFile file : backup.getContents().getCheckpoint().getFilesList()) {
        files.add(folder.place(file));
      }
    }
    return files;
  }
}
