package io.rialto.node.repair;

import io.rialto.node.directory.DiskGuard;
import io.rialto.node.health.Problem;
import io.rialto.node.raft.server.NodeStorage;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees what a node that is low on disk can spare: older snapshots, which keep deleted SSTs alive,
 * and the log that is kept for lagging followers. Log that waits for a backup stays. One thread
 * runs it.
 */
final class SpaceReclaim {
  /** How often a node that is low on disk looks for something to delete. */
  private static final int RECLAIM_MILLIS = 5_000;

  private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaim.class);

  /** The room that it takes to begin a new log segment, with a margin. */
  private static final long NEW_SEGMENT_BYTES = 4 << 20;

  private final RaftNode node;
  private final Path directory;
  private final Supplier<String> shortage;
  private long dueNanos = System.nanoTime();
  private volatile boolean hasFreed;

  /** The supplier says how low the disk is, or null if it is not. */
  SpaceReclaim(RaftNode node, Path directory, Supplier<String> shortage) {
    this.node = node;
    this.directory = directory;
    this.shortage = shortage;
  }

  Optional<Problem> problem() {
    String freed = hasFreed ? ". This node has deleted its older snapshots and log" : "";
    return Optional.ofNullable(shortage.get())
        .map(
            reason ->
                new Problem(
                    Problem.Cause.LOW_DISK,
                    reason + freed + ". Free space on the disk of " + directory));
  }

  /** A damaged node keeps everything, because a recovery may need it. */
  void look() throws IOException {
    if (shortage.get() == null) {
      hasFreed = false;
    } else if (System.nanoTime() - dueNanos >= 0
        && node.monitor().ready()
        && node.storage().damage().isEmpty()) {
      dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RECLAIM_MILLIS);
      reclaim(node.storage());
    }
  }

  private void reclaim(NodeStorage storage) throws IOException {
    Path database = storage.state().directory();
    List<StoredSnapshot> snapshots = storage.snapshots().list();
    boolean keepsDeletedTables =
        snapshots.stream()
            .flatMap(snapshot -> snapshot.files().stream())
            .anyMatch(
                file ->
                    file.toString().endsWith(".sst")
                        && Files.notExists(database.resolve(file.getFileName())));
    boolean purgesLog = storage.log().isWorthPurging();
    if (purgesLog && DiskGuard.Disk.of(directory).space().freeBytes() > NEW_SEGMENT_BYTES) {
      storage.log().closeSegment();
    }
    if (keepsDeletedTables || snapshots.size() > 1 || purgesLog) {
      long index = Scrub.takeVerifiedSnapshot(node, directory);
      storage.snapshots().deleteBefore(index, any -> true);
      storage.log().purgeThrough(index, index);
      hasFreed = true;
      LOG.warn(
          "the disk is low: deleted the snapshots and the log segments before entry {}; {} bytes are free now",
          index,
          DiskGuard.Disk.of(directory).space().freeBytes());
    }
  }
}
