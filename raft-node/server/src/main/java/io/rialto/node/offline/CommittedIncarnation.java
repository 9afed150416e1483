package io.rialto.node.offline;

import io.rialto.node.directory.Incarnation;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.store.CheckpointMark;
import io.rialto.node.store.StoreException;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.log.HashReport;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the incarnation of a directory that has no record of it, as 0.3.0 leaves one. A node that
 * was killed before its first flush has it only in the log, where the next leader may still replace
 * it. There it counts once a later entry shows that its leader had applied it.
 */
final class CommittedIncarnation {
  private static final Logger LOG = LoggerFactory.getLogger(CommittedIncarnation.class);

  private long id;

  /** The first entry at which the state is known to have that id. */
  private long beginIndex;

  private long committedIndex;

  private CommittedIncarnation() {}

  /**
   * @param work a scratch directory
   */
  static Incarnation in(Path directory, History history, String clusterId, Path work)
      throws IOException {
    CommittedIncarnation found = new CommittedIncarnation();
    found.readNewestState(history, work);
    long stateIndex = found.committedIndex;
    history
        .log()
        .forEach(
            stateIndex + 1,
            history.lastIndex(),
            stored -> EntryText.parsed(stored).ifPresent(one -> found.read(stored.index(), one)));
    long floorIndex = floorIndex(directory);
    boolean isCommitted = found.committedIndex >= Math.max(found.beginIndex, floorIndex);
    boolean isRestored = found.id == Incarnations.namedBy(clusterId);
    return new Incarnation(
        isCommitted || isRestored ? Incarnations.of(clusterId, found.id) : 0,
        Math.max(Math.max(stateIndex, found.beginIndex - 1), floorIndex));
  }

  /** Below its vote floor, a node may be replaying the log from before a recovery. */
  private static long floorIndex(Path directory) {
    try {
      return StoredReplica.floorIndex(directory);
    } catch (IOException damaged) {
      LOG.debug("no node starts with this floor, but the tools read on", damaged);
      return Long.MAX_VALUE;
    }
  }

  private void readNewestState(History history, Path work) {
    for (Checkpoint state : history.checkpoints()) {
      try {
        id = CheckpointMark.read(state.layOut(work), ClusterLife::idIn);
        beginIndex = state.index();
        committedIndex = state.index();
        return;
      } catch (IOException | StoreException damaged) {
        LOG.debug("{} does not tell its incarnation", state.name(), damaged);
      }
    }
  }

  private void read(long index, LogEntry entry) {
    if (entry.hasLife()) {
      id = entry.getLife().getId();
      beginIndex = index;
    }
    for (HashReport report : entry.getHashReportsList()) {
      // A deposed leader may log another node's report of an entry that has replaced its own.
      if (report.getNodeId().equals(entry.getServer())) {
        committedIndex = Math.max(committedIndex, report.getLogIndex());
      }
    }
  }
}
