package io.rialto.node.raft.safety;

import io.rialto.proto.cluster.NodeStatus;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The faults that docs/concepts/guarantees.md lets a cluster survive. A search stays within them,
 * so everything that it finds is a defect.
 *
 * <ul>
 *   <li>Any nodes may crash, lose power, stall, sleep or be partitioned, at any time.
 *   <li>One node at a time may lack data that it had fsynced, until it is repaired or removed. It
 *       is never the only voter.
 *   <li>No directory is replaced by an older copy, except that a node may return to the one that it
 *       had before it started empty. One of two voters does not start empty for that during a join.
 *   <li>A member moves with a copy only if it is a read replica or one of at least three voters. No
 *       other node lacks data then, and the old process is stopped or cut off until the move is
 *       recorded.
 *   <li>A node that never returns, or runs on another cluster's directory, lacks data too. The
 *       former is one of at least three voters, before and after any change in progress.
 *   <li>A node with {@code --bootstrap} has the current voters in its {@code --members}.
 *   <li>A second process with a member's id has an empty directory, and another voter has data.
 *   <li>{@code --risk-data-loss-without} is given only to a node that has lost no fsynced data.
 * </ul>
 */
final class FaultBudget {
  private final WholeCluster cluster;
  private final Collection<WholeNode> leaving;
  private volatile WholeNode damaged;

  /**
   * @param leaving the members whose removal may take effect at any moment
   */
  FaultBudget(WholeCluster cluster, Collection<WholeNode> leaving) {
    this.cluster = cluster;
    this.leaving = leaving;
  }

  Optional<WholeNode> damaged() {
    return Optional.ofNullable(damaged);
  }

  boolean isDamaged(WholeNode node) {
    return node.equals(damaged);
  }

  /** The node that is damaged already may be damaged again. */
  boolean allowsDamage(WholeNode node) {
    return (damaged == null || isDamaged(node)) && canDoWithout(node);
  }

  /** Whether an undamaged voter remains beside this node. */
  boolean canDoWithout(WholeNode node) {
    return cluster.voters().stream()
        .anyMatch(other -> !other.equals(node) && !isDamaged(other) && !leaving.contains(other));
  }

  void spendOn(WholeNode node) {
    damaged = node;
    cluster.testbed.invariants.setMayLoseData(node.id, true);
  }

  void refund() {
    cluster.testbed.invariants.setMayLoseData(damaged.id, false);
    damaged = null;
  }

  /**
   * Whether the cluster may wait for disaster recovery. One of two voters is no minority, so the
   * manual promises its return only if the other knows of no membership change.
   */
  boolean allowsOutage(Collection<NodeStatus> members) {
    Set<Set<String>> configurations =
        members.stream()
            .filter(status -> !status.getBlank())
            .flatMap(
                status ->
                    Stream.<List<String>>of(
                        status.getMembersList().stream().map(member -> member.getNodeId()).toList(),
                        status.getLogTail().getVotersList(),
                        status.getLogTail().getOldVotersList()))
            .filter(voters -> !voters.isEmpty())
            .map(Set::copyOf)
            .collect(Collectors.toSet());
    return damaged != null
        && configurations.size() > 1
        && configurations.stream()
            .anyMatch(voters -> voters.size() == 2 && voters.contains(damaged.name));
  }
}
