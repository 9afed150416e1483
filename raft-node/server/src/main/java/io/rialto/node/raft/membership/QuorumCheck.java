package io.rialto.node.raft.membership;

import io.rialto.node.ops.Limits;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Finds out on the leader whether the cluster can do without a member. A node counts only if it
 * answers the leader's Raft calls after the check has begun, so one that died a moment ago does
 * not. Used once.
 */
final class QuorumCheck {
  private static final Executor SOON = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);

  private final RaftServer.Division leader;
  private final String leaving;
  private final List<RaftPeerId> voters;
  private final List<RaftPeerId> left;
  private final int majority;
  private final int needed;
  private final long begunNanos = System.nanoTime();

  /**
   * Begins the check.
   *
   * @param isForced whether a bare majority is enough; otherwise one more node must answer
   */
  QuorumCheck(RaftServer.Division leader, String leaving, boolean isForced) {
    this.leader = leader;
    this.leaving = leaving;
    voters = leader.getRaftConf().getCurrentPeers().stream().map(RaftPeer::getId).toList();
    left = voters.stream().filter(id -> !id.toString().equals(leaving)).toList();
    majority = left.size() / 2 + 1;
    needed = isForced ? majority : majority + 1;
  }

  /** Why the member must stay; empty if it may go. */
  CompletableFuture<Optional<String>> objection() {
    long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
    long answering = answeredWithin(waitedMillis, left);
    // Joint consensus: the change is committed by a majority of the present members as well.
    if (answering >= needed && answeredWithin(waitedMillis, voters) > voters.size() / 2) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    boolean isOverdue = waitedMillis >= Limits.QUORUM_CHECK_MILLIS_MAX;
    if (answering < needed && (answering == left.size() || isOverdue)) {
      return CompletableFuture.completedFuture(Optional.of(refusal(answering)));
    }
    if (isOverdue) {
      return CompletableFuture.completedFuture(
          Optional.of(
              "no majority of the "
                  + voters.size()
                  + " members answers, so no change can be committed. Start the nodes that are down"));
    }
    return CompletableFuture.supplyAsync(this::objection, SOON).thenCompose(later -> later);
  }

  private long answeredWithin(long millis, List<RaftPeerId> among) {
    long followers =
        leader.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
            .filter(follower -> among.contains(RaftPeerId.valueOf(follower.getId().getId())))
            .filter(follower -> follower.getLastRpcElapsedTimeMs() < millis)
            .count();
    return followers + (among.contains(leader.getId()) ? 1 : 0);
  }

  private String refusal(long answering) {
    return "without "
        + leaving
        + " the cluster has "
        + left.size()
        + " nodes, of which "
        + answering
        + " answer and "
        + majority
        + " are needed: "
        + (answering < majority
            ? "it would lose its quorum. Start the nodes that are down"
            : "none could fail. Add one first, or insist with force");
  }
}
