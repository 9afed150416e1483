package io.rialto.node.repair;

import io.rialto.node.directory.DataFile;
import io.rialto.node.raft.ratis.LogScan;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.store.CheckpointVerifier;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Looks in a stopped node's own files for a verified copy of its state: an intact snapshot with the
 * log after it, or the whole log. Changes nothing.
 *
 * @param group Ratis' directory within the data directory
 */
record LocalRepair(Path directory, Path group) {
  /**
   * The damaged files that such a copy makes unnecessary, in the order to remove them; none without
   * one.
   */
  List<Path> dispensable(boolean replacesState) throws IOException {
    List<IOException> unusable = new ArrayList<>();
    List<StoredSnapshot> snapshots =
        new ArrayList<>(
            new SnapshotDirectory(DataFile.SNAPSHOTS.inGroup(group)).survey(unusable::add));
    snapshots.sort(Comparator.comparingLong(StoredSnapshot::index).reversed());
    // In storage format 5, another jar may have applied the entries before the newest snapshot.
    boolean mayGoBack = replacesState && Files.notExists(DataFile.MACHINE_JAR.in(directory));
    CheckpointVerifier verifier = Scrub.unthrottled(directory);
    List<Path> damaged = new ArrayList<>();
    long baseIndex = -1;
    for (StoredSnapshot snapshot : snapshots) {
      if (verifier.faults(snapshot).isEmpty()) {
        baseIndex = snapshot.index();
        break;
      }
      damaged.add(snapshot.directory());
    }
    long newestIndex = snapshots.isEmpty() ? -1 : snapshots.get(0).index();
    Optional<List<LogSegment>> segments = LogScan.damagedPrefix(group, baseIndex, newestIndex);
    if (segments.isEmpty() || !(mayGoBack || (damaged.isEmpty() && unusable.isEmpty()))) {
      return List.of();
    }
    segments.get().forEach(segment -> damaged.add(segment.file()));
    if (replacesState) {
      damaged.add(DataFile.LIVE.in(directory).resolve(group.getFileName()));
    }
    return List.copyOf(damaged);
  }
}
