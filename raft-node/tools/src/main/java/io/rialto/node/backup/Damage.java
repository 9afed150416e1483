package io.rialto.node.backup;

import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupRange;
import io.rialto.proto.cluster.BackupRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a folder's records need and the folder lacks.
 *
 * @param files what is wrong with each missing or damaged file
 * @param log entries that no intact file holds
 */
record Damage(Map<Path, String> files, Ranges log) {

  /** Reads the whole folder. */
  static Damage in(Inventory inventory) throws IOException {
    Map<Path, String> files = new LinkedHashMap<>(inventory.records().damaged());
    List<BackupCheckpoint> checkpoints = inventory.checkpoints();
    for (BackupCheckpoint checkpoint : checkpoints) {
      files.putAll(inventory.faults(checkpoint));
    }
    Ranges needed = new Ranges();
    for (BackupContents backup : inventory.backups()) {
      needed.add(
          Math.max(firstEntry(backup), checkpoints.get(0).getLogIndex() + 1),
          backup.getLastLogIndex());
    }
    Ranges holes = needed.minus(inventory.intactLog());
    files.putAll(logFaults(inventory, holes));
    return new Damage(files, holes);
  }

  /** A backup whose checkpoint is older than its own log also needs the log in between. */
  static long firstEntry(BackupContents backup) {
    return Math.min(backup.getFirstLogIndex(), backup.getCheckpoint().getLogIndex() + 1);
  }

  /** What is wrong with the files that should hold these entries. */
  static Map<Path, String> logFaults(Inventory inventory, Ranges holes) throws IOException {
    Map<Path, String> faults = new LinkedHashMap<>();
    for (LogSegment segment : inventory.log()) {
      if (holes.overlaps(segment.start(), segment.end())) {
        inventory.fault(segment).ifPresent(fault -> faults.put(segment.file(), fault));
      }
    }
    return faults;
  }

  /** Without what the last backup has found, reported and failed to repair. */
  Damage sinceLastBackup(Inventory inventory) {
    BackupRecord last = inventory.records().last().orElse(BackupRecord.getDefaultInstance());
    Map<Path, String> news = new LinkedHashMap<>(files);
    news.keySet().removeIf(file -> last.getLostFilesList().contains(inventory.relative(file)));
    return new Damage(news, log.minus(Ranges.of(last.getLostLogList())));
  }

  boolean isEmpty() {
    return files.isEmpty() && log.isEmpty();
  }

  /** One sentence for each file and each range of entries. */
  List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    files.forEach((file, fault) -> sentences.add(file + " " + fault));
    for (BackupRange hole : log.list()) {
      sentences.add(
          "the log from entry "
              + hole.getFirstLogIndex()
              + " to "
              + hole.getLastLogIndex()
              + " is missing");
    }
    return sentences;
  }
}
