package io.rialto.node.raft.safety;

import java.util.EnumSet;
import java.util.Set;

/** What a search counts, to show that it gets where the defects are. */
enum RareState {
  TRUNCATION,
  DUPLICATE_OF_UNSYNCED_ENTRY,
  VOTE_WITH_UNSYNCED_ENTRY,
  APPEND_BEHIND_STALLED_WRITE,
  REQUEST_REPEATED_AFTER_KILL,
  SNAPSHOT_INSTALLED,
  SNAPSHOT_SKIPPED,
  VOTE_DURING_SNAPSHOT_INSTALL,
  CHUNK_OF_DEPOSED_LEADER,
  START_WITH_LOG_BEHIND_SNAPSHOT,
  START_WITH_INCOMPLETE_LOG,
  HALT_AFTER_FAILED_WRITE,

  WIPED_DISK,
  LEADERSHIP_TRANSFER,
  JOINT_CONFIGURATION,
  READ_REPLICA,
  REMOVED_NODE_RETURNS,
  AUTOMATIC_REBUILD,
  /** One of two voters, which knows of commits, needs the vote of the other's empty log. */
  EMPTY_LOG_DECIDES_ELECTION,
  OLDER_DIRECTORY_FOUND,
  /** A node with outdated members keeps asking an emptied node for the one vote that it needs. */
  OUTDATED_CANDIDATE_ASKS_REBUILT_NODE,
  /** A node that catches up loses its leader while its log names no other voter. */
  PARTIAL_LOG_NAMES_ONE_VOTER,
  JOIN_AT_A_MEMBERS_ADDRESS,
  SECOND_PROCESS_WITH_A_MEMBERS_ID,
  /** The leader is lost for good when a removal has reached the voter that it removes. */
  LEAVING_VOTER_OUTLIVES_LEADER,
  FOREIGN_DIRECTORY,
  RESTORE_WITH_OUTDATED_MEMBERS,
  RETRIED_DEPOSIT,

  SOLE_VOTER_MOVED,
  READ_REPLICA_MOVED,
  SECOND_MOVE,
  RENUMBERING,
  /** The old process led when it was cut off. */
  LEADER_LEFT_BEHIND,
  /** The old process runs until its member has moved, is reconnected, and exits. */
  OLD_PROCESS_HEARS_OF_MOVE,
  /** A copy that lacks a deposit reaches only voters that lack it too. */
  STALE_COPY_WITH_LAGGING_VOTERS,
  /** The leader is lost when the move is recorded, and the node has not started Ratis. */
  LEADER_LOST_DURING_MOVE,
  MOVE_SLEPT_THROUGH,
  MOVED_NODE_WITH_OLD_OPTIONS;

  static Set<RareState> ofOneNode() {
    return EnumSet.range(TRUNCATION, HALT_AFTER_FAILED_WRITE);
  }

  static Set<RareState> ofClusters() {
    return EnumSet.range(WIPED_DISK, RETRIED_DEPOSIT);
  }

  static Set<RareState> ofMoves() {
    return EnumSet.range(SOLE_VOTER_MOVED, MOVED_NODE_WITH_OLD_OPTIONS);
  }
}
