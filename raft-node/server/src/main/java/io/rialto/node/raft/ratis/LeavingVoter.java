package io.rialto.node.raft.ratis;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;

/**
 * Keeps the log of a voter that is being removed from getting ahead of its leader's disk. Such a
 * voter cannot be elected, and votes for no shorter log. In a cluster of two, a power cut on the
 * leader would otherwise leave nobody to elect. For the thread of one {@link Sender}.
 */
final class LeavingVoter {
  private final RaftServer.Division leader;
  private final RaftPeer follower;
  private boolean isLeaving;
  private boolean awaitsFsync;

  LeavingVoter(RaftServer.Division leader, RaftPeer follower) {
    this.leader = leader;
    this.follower = follower;
    isLeaving = leavesAPair(leader.getRaftConf());
  }

  static boolean isBeingRemoved(RaftPeer voter, RaftConfiguration configuration) {
    return configuration.getPreviousPeers().contains(voter)
        && !configuration.getCurrentPeers().contains(voter);
  }

  /** In a larger cluster the others can elect a leader, and would commit before this voter knew. */
  private boolean leavesAPair(RaftConfiguration configuration) {
    return configuration.getPreviousPeers().size() == 2 && isBeingRemoved(follower, configuration);
  }

  /** The request without the entries that must wait; null if all must. */
  AppendEntriesRequestProto sendable(AppendEntriesRequestProto request) {
    // A sender can read the entry before the leader has adopted its configuration.
    for (LogEntryProto entry : request.getEntriesList()) {
      isLeaving |=
          entry.hasConfigurationEntry()
              && entry.getIndex() > leader.getRaftLog().getLastCommittedIndex()
              && leavesAPair(LogProtoUtils.toRaftConfiguration(entry));
    }
    awaitsFsync = false;
    if (!isLeaving || request.getEntriesCount() == 0) {
      return request;
    }
    long durable = leader.getRaftLog().getFlushIndex();
    List<LogEntryProto> entries =
        request.getEntriesList().stream().filter(entry -> entry.getIndex() <= durable).toList();
    awaitsFsync = entries.isEmpty();
    return awaitsFsync ? null : request.toBuilder().clearEntries().addAllEntries(entries).build();
  }

  /** Nothing wakes the sender after an fsync, so it must look again. */
  boolean awaitsFsync() {
    return awaitsFsync;
  }
}
