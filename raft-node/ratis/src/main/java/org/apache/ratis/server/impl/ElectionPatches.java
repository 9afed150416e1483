package org.apache.ratis.server.impl;

import io.rialto.ratis.PatchContext;
import io.rialto.ratis.Replaces;
import io.rialto.ratis.Replaces.CallerField;
import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Puts a candidate's changes of term and role under the server's lock, and enforces the vote floor
 * of a server whose log may be incomplete.
 */
final class ElectionPatches {
  private ElectionPatches() {}

  @Replaces(call = "initElection", in = "LeaderElection.askForVotes")
  static LeaderElection.ConfAndTerm beginRound(
      LeaderElection.ServerInterface adapter, LeaderElection.Phase phase, LeaderElection election)
      throws IOException {
    synchronized (serverBehind(adapter)) {
      requireRunning(election);
      return adapter.initElection(phase);
    }
  }

  @Replaces(call = "changeToLeader", in = "LeaderElection.runImpl")
  static void win(LeaderElection.ServerInterface adapter, LeaderElection election)
      throws IOException {
    synchronized (serverBehind(adapter)) {
      requireRunning(election);
      adapter.changeToLeader();
    }
  }

  /** Ratis synchronizes on the adapter, which no other thread locks. */
  private static RaftServerImpl serverBehind(LeaderElection.ServerInterface adapter) {
    try {
      return (RaftServerImpl) adapter.getClass().getDeclaredField("val$server").get(adapter);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Ratis has another election adapter", e);
    }
  }

  /** Ratis ignores an exception from an election that it has closed. */
  private static void requireRunning(LeaderElection election) throws IOException {
    if (!election.getCurrentState().isRunning()) {
      throw new IOException(election + " is over");
    }
  }

  @Replaces(
      call = "changeToCandidate",
      in = {"FollowerState.runImpl", "RaftServerImpl.startLeaderElection"})
  static void standIfComplete(RaftServerImpl server, boolean skipsPreVote) {
    if (voteFloor(server).isEmpty()) {
      server.changeToCandidate(skipsPreVote && server.getRaftConf().containsInConf(server.getId()));
      return;
    }
    String reason = "the log may be incomplete";
    server.getState().setLeader(null, reason);
    // The election timer's thread ends after this call, so the server needs a new one.
    server.getRole().shutdownFollowerState();
    server.getRole().startFollowerState(server, reason);
  }

  @Replaces(call = "decideVote", in = "RaftServerImpl.requestVote")
  static boolean decideVote(
      VoteContext vote, RaftPeer candidate, TermIndex candidateLast, RaftServerImpl server) {
    return voteFloor(server).map(floor -> candidateLast.compareTo(floor) >= 0).orElse(true)
        && vote.decideVote(candidate, candidateLast);
  }

  /**
   * A candidate discards a vote that reports an empty log, in case the voter has lost it. Under a
   * floor, only a log with all that was lost gets the vote. So it reports no last entry at all,
   * which candidates accept.
   */
  @Replaces(call = "getLastEntry", in = "RaftServerImpl.requestVote")
  static TermIndex reportedLastEntry(ServerState state, RaftServerImpl server) {
    TermIndex last = state.getLastEntry();
    return last == null && voteFloor(server).isPresent() ? TermIndex.valueOf(0, 0) : last;
  }

  /** The only electable node may have been added by an entry that this voter lacks. */
  @Replaces(call = "checkConf", in = "VoteContext.recognizeCandidate")
  static RaftPeer anyCandidate(VoteContext vote, @CallerField("candidateId") RaftPeerId id) {
    return id.equals(PatchContext.PROBE) ? null : RaftPeer.newBuilder().setId(id).build();
  }

  /**
   * In Ratis only a leader tells a removed node to stop, but that node may not know the leader. The
   * probe still hears it from leaders alone, because it recognizes them by that.
   */
  @Replaces(call = "shouldSendShutdown", in = "RaftServerImpl.requestVote")
  static boolean isRemoved(RaftServerImpl server, RaftPeerId candidate, TermIndex candidateLast) {
    RaftConfigurationImpl latest = server.getRaftConf();
    if (!latest.isStable()
        || !server.getState().isConfCommitted()
        || latest.containsInConf(candidate)
        || !lacksCommittedConfiguration(candidateLast, server)) {
      return false;
    }
    return server.getInfo().isLeader()
        ? server
            .getRole()
            .getLeaderState()
            .filter(own -> !own.isBootStrappingPeer(candidate))
            .isPresent()
        : !candidate.equals(PatchContext.PROBE)
            && !latest.containsInConf(candidate, RaftPeerRole.LISTENER);
  }

  /**
   * A deposed leader's entries can make a log longer than the one that removed its node. Term 0
   * proves nothing: a leaving voter of 0.3.0 claims it.
   */
  private static boolean lacksCommittedConfiguration(TermIndex last, RaftServerImpl server) {
    return last.getIndex() < server.getRaftConf().getLogEntryIndex()
        || PatchContext.of(server)
            .configuration()
            .committed()
            .filter(applied -> last.getTerm() > 0 && last.getTerm() < applied.getTerm())
            .isPresent();
  }

  /**
   * A newcomer's promotion can be lost with the leader that began it. To the others the newcomer
   * then looks like a removed voter, but it has to ask the next leader instead of stopping.
   */
  @Replaces(call = "getShouldShutdown", in = "LeaderElection.waitForResults")
  static boolean mustStop(
      RequestVoteReplyProto reply, @CallerField("server") LeaderElection.ServerInterface adapter) {
    return reply.getShouldShutdown() && !PatchContext.of(serverBehind(adapter)).isJoining();
  }

  /**
   * Ratis stops a voter whose log holds the start of its removal, as soon as the leader is silent.
   * The removal may be uncommitted, and need that voter or its log. So it stands instead, until a
   * reply tells it to stop.
   */
  @Replaces(call = "containsInConf", in = "LeaderElection.submitRequestAndWaitResult")
  static boolean asksForVotes(RaftConfigurationImpl latest, RaftPeerId self, RaftPeerRole[] roles) {
    return latest.containsInConf(self, roles) || latest.containsInOldConf(self);
  }

  private static Optional<TermIndex> voteFloor(RaftServerImpl server) {
    return PatchContext.of(server).listener().voteFloor();
  }
}
