package io.rialto.node.repair;

import com.google.common.util.concurrent.RateLimiter;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Finding;
import io.rialto.node.process.Reasons;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.raft.ratis.LogSegment;
import io.rialto.node.raft.ratis.RunningLog;
import io.rialto.node.raft.server.NodeStorage;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.node.store.CheckpointVerifier;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import io.rialto.ratis.KnownFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One pass over a running node's files, and the repair of what it found that needs no restart. For
 * one thread; the calls block.
 *
 * <p>It reads every block of the SSTs of the database and the snapshots, with their indexes and
 * Bloom filters, and by direct I/O where the file system has that. It also reads the files that
 * list them ({@code MANIFEST}, {@code CURRENT}, {@code LIVE} and {@code READY}), every committed
 * log entry, the log that is retained for backups, the term, vote, member list and identity, and
 * the jars that took over. RocksDB may replace the {@code MANIFEST} meanwhile, so one counts as
 * lost only while {@code CURRENT} still names it.
 *
 * <p>It misses:
 *
 * <ul>
 *   <li>what a node never reads back, such as the contents of RocksDB's {@code OPTIONS} files;
 *   <li>rows that were wrong before they were written, as with faulty memory, which the state hash
 *       shows only once they change a result;
 *   <li>well-formed changes to files without a checksum: {@code quote-keys} and {@code
 *       backup/latest} at any time, and while the node is stopped {@code identity.properties},
 *       {@code joined.properties}, {@code admission}, {@code machine-jar} and, except for its vote
 *       floor, {@code REBUILDING}. A wrong node id or cluster id is refused with exit code 20;
 *   <li>a deleted {@code machine-progress}, or a marker that is deleted or emptied: {@code
 *       DIVERGED}, {@code DISPUTED}, {@code STATE_COPIED} or {@code LOG_INCOMPLETE};
 *   <li>a bad sector under a file other than an SST, while the page cache holds that file.
 * </ul>
 */
final class Scrub {
  private static final int PERMIT_BYTES = 1_000;

  private final RaftNode node;
  private final Path directory;
  private final NodeStorage storage;
  private final RateLimiter rate;
  private final CheckpointVerifier checkpoints;
  private final List<Finding> findings = new ArrayList<>();
  private final List<KnownFile> changedFiles = new ArrayList<>();
  private final Set<Path> damagedSnapshots = new HashSet<>();
  private final List<LogSegment> damagedRetained = new ArrayList<>();
  private long logDamagedThrough = -1;

  private long bytes;

  private Scrub(RaftNode node, Path directory, long bytesPerSecond) throws IOException {
    this.node = node;
    this.directory = directory;
    storage = node.storage();
    rate = RateLimiter.create((double) bytesPerSecond / PERMIT_BYTES);
    checkpoints = new CheckpointVerifier(scratch(directory), this::reading);
  }

  /**
   * Reads everything.
   *
   * @param files the small files besides Ratis' own
   * @throws NotOpenException if the node stops or installs a snapshot meanwhile
   */
  static Scrub of(RaftNode node, Path directory, List<KnownFile> files, long bytesPerSecond)
      throws IOException {
    Scrub scrub = new Scrub(node, directory, bytesPerSecond);
    MachineState state = scrub.storage.state();
    scrub.verifyState(state);
    scrub.verifySnapshots();
    scrub.verifyLog();
    scrub.verifyMetadata(files);
    if (scrub.storage.state() != state) {
      throw new NotOpenException();
    }
    return scrub;
  }

  static Path scratch(Path directory) {
    return DataFile.SCRUB.in(directory);
  }

  /** For a snapshot that somebody is waiting for. */
  static CheckpointVerifier unthrottled(Path directory) {
    return new CheckpointVerifier(scratch(directory), bytes -> {});
  }

  List<Finding> findings() {
    return List.copyOf(findings);
  }

  long bytes() {
    return bytes;
  }

  private void reading(long size) {
    bytes += size;
    rate.acquire((int) (size / PERMIT_BYTES) + 1);
  }

  private void found(Finding.Part part, String detail) {
    findings.add(new Finding(part, detail));
  }

  /** Through a checkpoint, whose files no compaction deletes. */
  private void verifyState(MachineState state) throws IOException {
    Path database = state.directory();
    checkpoints
        .faults(
            database,
            checkpoint -> {
              storage.live().requireLive(database);
              state.checkpoint(checkpoint);
            })
        .forEach(fault -> found(Finding.Part.STATE, fault));
  }

  private void verifySnapshots() throws IOException {
    Optional<StoredSnapshot> published = storage.publishedSnapshot();
    storage.snapshots().unusable().forEach(this::foundInSnapshot);
    List<StoredSnapshot> usable = storage.snapshots().list();
    published
        .map(StoredSnapshot::directory)
        .filter(
            needed ->
                !damagedSnapshots.contains(needed)
                    && usable.stream().map(StoredSnapshot::directory).noneMatch(needed::equals))
        .ifPresent(
            needed ->
                foundInSnapshot(needed, needed + ": the snapshot or its file READY is missing"));
    for (StoredSnapshot snapshot : usable) {
      List<String> faults = checkpoints.faults(snapshot);
      if (Files.exists(snapshot.directory())) {
        faults.forEach(fault -> foundInSnapshot(snapshot.directory(), fault));
      }
    }
  }

  private void foundInSnapshot(Path snapshot, String detail) {
    damagedSnapshots.add(snapshot);
    found(Finding.Part.SNAPSHOT, detail);
  }

  private void verifyLog() throws IOException {
    for (RunningLog.Stretch stretch : storage.log().verify(this::reading)) {
      found(Finding.Part.LOG, stretch.fault().orElseThrow());
      logDamagedThrough = stretch.lastIndex();
    }
    if (logDamagedThrough >= 0) {
      // Even without repair: no further entry may be acknowledged behind the damage in the same
      // file.
      storage.log().closeSegment();
    }
    verifyRetainedLog();
  }

  private void verifyRetainedLog() throws IOException {
    for (LogSegment segment : storage.retainedLog().keptAlone()) {
      Optional<String> fault = RunningLog.fault(segment, segment.end(), this::reading);
      if (fault.isPresent() && Files.exists(segment.file())) {
        found(Finding.Part.LOG, fault.get());
        damagedRetained.add(segment);
      }
    }
  }

  private void verifyMetadata(List<KnownFile> files) throws IOException {
    storage.keepLogEnd();
    for (KnownFile file : Stream.concat(storage.raftMetadata().stream(), files.stream()).toList()) {
      if (!file.isIntact()) {
        found(Finding.Part.METADATA, file.path() + " has changed or is missing");
        changedFiles.add(file);
      }
    }
    node.machine().blueprint().takeovers().all().forEach(this::verifyJar);
  }

  private void verifyJar(Takeovers.Takeover jar) {
    try {
      jar.read();
    } catch (IOException e) {
      found(Finding.Part.METADATA, Reasons.of(e));
    }
  }

  /**
   * Whether a new snapshot of the database, which is intact, makes the damaged files unnecessary.
   */
  boolean needsSnapshot() {
    return (logDamagedThrough >= 0 || !damagedSnapshots.isEmpty())
        && findings.stream().noneMatch(finding -> finding.part() == Finding.Part.STATE);
  }

  /**
   * Returns whether it has repaired anything. A new snapshot needs a new entry, and so a quorum.
   */
  boolean repair() throws IOException {
    boolean takesSnapshot = needsSnapshot() && node.monitor().ready();
    for (KnownFile file : changedFiles) {
      file.restore();
    }
    if (takesSnapshot) {

      long index = takeVerifiedSnapshot(node, directory);
      storage.snapshots().deleteBefore(index, damagedSnapshots::contains);
      if (logDamagedThrough >= 0) {
        storage.log().purgeThrough(logDamagedThrough, index);
        // The purged segments may have been linked aside for a backup.
        verifyRetainedLog();
      }
    }
    for (LogSegment segment : damagedRetained) {
      storage.retainedLog().discard(segment);
    }
    return takesSnapshot || !changedFiles.isEmpty() || !damagedRetained.isEmpty();
  }

  /** Returns its index, up to which older snapshots and the log can go. */
  static long takeVerifiedSnapshot(RaftNode node, Path directory) throws IOException {
    // After a new entry, the snapshot gets a new name, and a segment that was to be closed is
    // closed.
    node.machine()
        .whenApplied(node.machine().lastLogIndex() + 1)
        .orTimeout(RepairLimits.REPAIR_WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .join();
    node.storage().takeSnapshot().join();
    StoredSnapshot taken = node.storage().publishedSnapshot().orElseThrow();
    List<String> faults = unthrottled(directory).faults(taken);
    if (!faults.isEmpty()) {
      node.storage().damage().add(new Finding(Finding.Part.SNAPSHOT, faults.get(0)));
      throw new IOException("the new snapshot is damaged: " + faults.get(0));
    }
    return taken.index();
  }
}
