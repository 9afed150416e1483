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
    left =
        leader.getRaftConf().getCurrentPeers().stream()
            .map(RaftPeer::getId)
            .filter(id -> !id.toString().equals(leaving))
            .toList();
    majority = left.size() / 2 + 1;
    needed = isForced ? majority : majority + 1;
  }

  /** Why the member must stay; empty if it may go. */
  CompletableFuture<Optional<String>> objection() {
    long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
    long answering = answeredWithin(waitedMillis);
    if (answering >= needed) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    if (answering == left.size() || waitedMillis >= Limits.QUORUM_CHECK_MILLIS_MAX) {
      return CompletableFuture.completedFuture(Optional.of(refusal(answering)));
    }
    return CompletableFuture.supplyAsync(this::objection, SOON).thenCompose(later -> later);
  }

  private long answeredWithin(long millis) {
    long followers =
        leader.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
            .filter(follower -> left.contains(RaftPeerId.valueOf(follower.getId().getId())))
            .filter(follower -> follower.getLastRpcElapsedTimeMs() < millis)
            .count();
    return followers + (left.contains(leader.getId()) ? 1 : 0);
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
            ? "it would lose its quorum. Start or remove the nodes that are down, or add one first"
            : "none could fail. Add one first, or insist with force");
  }
}
