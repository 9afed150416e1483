package io.rialto.node.raft.membership;

import io.rialto.node.raft.ratis.RoleReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/**
 * Finds out on the leader whether the cluster can do without a member. A node counts only if it
 * answers the leader's Raft calls after the check has begun, so one that died a moment ago does
 * not. Used once.
 */
final class QuorumCheck {
  /** Before a member is removed, the others have this long to answer the leader. */
  private static final int QUORUM_CHECK_MILLIS_MAX = 2_000;

  private static final Executor SOON = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

  private final RaftServer.Division leader;
  private final String leaving;
  private final boolean isForced;
  private final RaftConfiguration checked;
  private final List<RaftPeerId> voters;
  private final List<RaftPeerId> left;
  private final int majority;
  private final long begunNanos = System.nanoTime();

  /**
   * Begins the check.
   *
   * @param isForced whether a bare majority is enough. Otherwise one more node must answer, unless
   *     the leaving one is down: then the cluster has no spare to lose
   */
  QuorumCheck(RaftServer.Division leader, String leaving, boolean isForced) {
    this.leader = leader;
    this.leaving = leaving;
    this.isForced = isForced;
    checked = leader.getRaftConf();
    voters = checked.getCurrentPeers().stream().map(RaftPeer::getId).toList();
    left = voters.stream().filter(id -> !id.toString().equals(leaving)).toList();
    majority = left.size() / 2 + 1;
  }

  /** Ends as soon as the answer is certain. */
  CompletableFuture<Removal> verdict() {
    if (left.isEmpty()) {
      return refused(leaving + " is the only member. Add another one first");
    }
    long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
    boolean isOverdue = waitedMillis >= QUORUM_CHECK_MILLIS_MAX;
    Set<RaftPeerId> up = answeredWithin(waitedMillis);
    long answering = left.stream().filter(up::contains).count();
    boolean isLeavingUp = up.size() > answering;
    boolean isEnough =
        answering > majority
            || (answering == majority && (isForced || (isOverdue && !isLeavingUp)));
    // Joint consensus: the change is committed by a majority of the present members as well.
    if (isEnough && up.size() > voters.size() / 2) {
      return CompletableFuture.completedFuture(
          new Removal(leaving, checked, Optional.empty(), heir(up)));
    }
    if (!isEnough && (up.size() == voters.size() || isOverdue)) {
      return refused(refusal(answering));
    }
    if (isOverdue) {
      return refused(
          "no majority of the "
              + voters.size()
              + " members answers, so no change can be committed. Start the nodes that are down");
    }
    return CompletableFuture.supplyAsync(this::verdict, SOON).thenCompose(later -> later);
  }

  private Set<RaftPeerId> answeredWithin(long millis) {
    return Stream.concat(
            Stream.of(leader.getId()),
            RoleReport.of(leader.getInfo()).getLeaderInfo().getFollowerInfoList().stream()
                .filter(follower -> follower.getLastRpcElapsedTimeMs() < millis)
                .map(follower -> RaftPeerId.valueOf(follower.getId().getId())))
        .filter(voters::contains)
        .collect(Collectors.toSet());
  }

  /** Of the remaining members that are up, the one that is furthest in the log. */
  private String heir(Set<RaftPeerId> up) {
    return leader.getCommitInfos().stream()
        .sorted(Comparator.comparingLong(CommitInfoProto::getCommitIndex).reversed())
        .map(member -> RaftPeerId.valueOf(member.getServer().getId()))
        .filter(id -> left.contains(id) && up.contains(id))
        .map(RaftPeerId::toString)
        .findFirst()
        .orElse(null);
  }

  private CompletableFuture<Removal> refused(String objection) {
    return CompletableFuture.completedFuture(
        new Removal(leaving, checked, Optional.of(objection), null));
  }

  private String refusal(long answering) {
    return "without "
        + leaving
        + " the cluster has "
        + left.size()
        + (left.size() == 1 ? " node" : " nodes")
        + ", of which "
        + answering
        + (answering == 1 ? " answers and " : " answer and ")
        + majority
        + (majority == 1 ? " is needed: " : " are needed: ")
        + (answering < majority
            ? "it would lose its quorum. Start the nodes that are down"
            : "none could fail. Add one first, or insist with --force");
  }
}
