package io.rialto.node.raft.server;

import io.rialto.node.backup.retention.RetainedLog;
import io.rialto.node.directory.DamageRecord;
import io.rialto.node.member.Moves;
import io.rialto.node.raft.apply.MachineHost;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.raft.ratis.RaftSafety;
import io.rialto.node.raft.ratis.RunningLog;
import io.rialto.node.raft.ratis.SnapshotStorage;
import io.rialto.node.raft.ratis.floor.FloorGossip;
import io.rialto.node.raft.ratis.floor.VoteFloor;
import io.rialto.node.raft.snapshot.SnapshotScheduler;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import io.rialto.ratis.KnownFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** A node's files, for the code that verifies and repairs them. Any thread. */
public final class NodeStorage {
  private final MachineHost host;
  private final LiveDirectory live;
  private final RaftSafety safety;
  private final FloorGossip floors;
  private final Moves moves;
  private final DamageRecord damage;
  private final SnapshotScheduler snapshotScheduler;
  private final DivisionSource division;

  NodeStorage(
      MachineHost host,
      LiveDirectory live,
      RaftSafety safety,
      FloorGossip floors,
      Moves moves,
      DamageRecord damage,
      SnapshotScheduler snapshotScheduler,
      DivisionSource division) {
    this.host = host;
    this.live = live;
    this.safety = safety;
    this.floors = floors;
    this.moves = moves;
    this.damage = damage;
    this.snapshotScheduler = snapshotScheduler;
    this.division = division;
  }

  /**
   * Takes a snapshot now, whether one is due or not. Any thread.
   *
   * @return the newest snapshot's log index; fails if none came about
   */
  public CompletableFuture<Long> takeSnapshot() {
    return snapshotScheduler.takeSnapshot();
  }

  /** The damage that this node knows of. */
  public DamageRecord damage() {
    return damage;
  }

  /** See {@link MachineHost#verifySnapshotsWith}. */
  public void verifySnapshotsWith(
      Function<SnapshotDirectory.StoredSnapshot, CompletableFuture<Boolean>> check) {
    host.verifySnapshotsWith(check);
  }

  /** What restricts this node's votes while its log may be incomplete. */
  public VoteFloor voteFloor() {
    return safety.votes();
  }

  /** The vote floors that nodes have announced. */
  public FloorGossip floors() {
    return floors;
  }

  /** Like all that follows, only once the node has started. */
  public RunningLog log() throws IOException {
    return new RunningLog(division.get());
  }

  public SnapshotDirectory snapshots() {
    return host.getStateMachineStorage().directory();
  }

  /** The snapshot that stands in for the purged log, whether or not its files are still there. */
  public Optional<StoredSnapshot> publishedSnapshot() {
    return Optional.ofNullable(host.getStateMachineStorage().getLatestSnapshot())
        .map(SnapshotStorage::stored);
  }

  public LiveDirectory live() {
    return live;
  }

  /** The open state. Installing a snapshot replaces it, and all snapshots with it. */
  public MachineState state() {
    return host.settledState();
  }

  /** The term and the vote, the members, the announced floors, and the moves. */
  public List<KnownFile> raftMetadata() {
    Stream<KnownFile> ofRatis =
        Stream.of(
            safety.context().vote().file(), safety.context().configuration().file(), floors.file());
    return Stream.concat(ofRatis, moves.file().stream()).toList();
  }

  /** Writes the record of the log's end again if its file has vanished. */
  public void keepLogEnd() throws IOException {
    safety.keepLogEnd();
  }

  /** The segments that wait for a backup. */
  public RetainedLog retainedLog() {
    return host.keptLog();
  }
}
