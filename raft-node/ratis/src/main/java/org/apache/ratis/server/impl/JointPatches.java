package org.apache.ratis.server.impl;

import io.rialto.ratis.Replaces;
import io.rialto.ratis.Replaces.CallerField;
import java.lang.reflect.Field;
import java.util.Comparator;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LeaderState.StepDownReason;

/** For a leader that is elected in a joint configuration (section 6 of the Raft paper). */
final class JointPatches {
  private JointPatches() {}

  /**
   * In Ratis a leader's first entry names only the new voters, although the joint configuration may
   * be uncommitted. With the old voters in it, Ratis ends the change when that entry commits.
   */
  @Replaces(call = "setConf", in = "LeaderStateImpl$StartupLogEntry.<init>")
  static RaftConfigurationImpl.Builder keepOldVoters(
      RaftConfigurationImpl.Builder first,
      PeerConfiguration voters,
      @CallerField("this$0") LeaderStateImpl leader) {
    RaftConfigurationImpl latest = serverOf(leader).getRaftConf();
    if (latest.isTransitional()) {
      first.setOldConf(latest.getOldConf());
    }
    return first.setConf(voters);
  }

  /**
   * A leader that is being removed steps down once a quorum has its whole log, and leaves the
   * commit to its successor. So it never becomes ready, and never writes a configuration without
   * itself. If only its log held one, it would have to stand as a non-member, which Ratis cannot do
   * safely.
   */
  @Replaces(call = "updateCommitIndex", in = "LeaderStateImpl.updateCommit")
  static boolean commitUnlessLeaving(
      ServerState state, long quorumIndex, long term, boolean isLeader, LeaderStateImpl leader) {
    RaftConfigurationImpl latest = state.getRaftConf();
    if (!isLeaving(state.getMemberId().getPeerId(), latest)) {
      return state.updateCommitIndex(quorumIndex, term, isLeader);
    }
    if (quorumIndex >= latest.getLogEntryIndex()) {
      handOver(leader, latest);
      leader.submitStepDownEvent(StepDownReason.FORCE);
    }
    return false;
  }

  /** Otherwise the leaving voter would be elected again and again, since it times out first. */
  private static void handOver(LeaderStateImpl leader, RaftConfigurationImpl latest) {
    leader
        .getLogAppenders()
        .filter(sender -> latest.containsInConf(sender.getFollowerId()))
        .max(Comparator.comparingLong(sender -> sender.getFollower().getMatchIndex()))
        .ifPresent(serverOf(leader).getTransferLeadership()::start);
  }

  private static boolean isLeaving(RaftPeerId voter, RaftConfigurationImpl configuration) {
    return configuration.containsInOldConf(voter) && !configuration.containsInConf(voter);
  }

  private static RaftServerImpl serverOf(LeaderStateImpl leader) {
    try {
      Field server = LeaderStateImpl.class.getDeclaredField("server");
      server.setAccessible(true);
      return (RaftServerImpl) server.get(leader);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Ratis has another leader state", e);
    }
  }
}
