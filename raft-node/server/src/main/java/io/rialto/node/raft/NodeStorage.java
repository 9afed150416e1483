package io.rialto.node.raft;

import io.rialto.node.raft.apply.MachineHost;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.raft.backup.RetainedLog;
import io.rialto.node.raft.ratis.RaftSafety;
import io.rialto.node.raft.ratis.RunningLog;
import io.rialto.node.raft.ratis.SnapshotStorage;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import io.rialto.ratis.KnownFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The files of a started node, for the code that verifies and repairs them. Any thread. */
public final class NodeStorage {
  private final MachineHost host;
  private final LiveDirectory live;
  private final RaftSafety safety;
  private final RunningLog log;

  NodeStorage(MachineHost host, LiveDirectory live, RaftSafety safety, RunningLog log) {
    this.host = host;
    this.live = live;
    this.safety = safety;
    this.log = log;
  }

  public RunningLog log() {
    return log;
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

  /** The term and the vote, and the members. */
  public List<KnownFile> raftMetadata() {
    return List.of(safety.context().vote().file(), safety.context().configuration().file());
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
