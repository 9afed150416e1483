package io.rialto.node.repair;

import io.rialto.node.health.Problem;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides from the other voters' statuses whether the cluster can do without this node's data.
 *
 * @param others the statuses of those that answer
 */
record RebuildRule(String nodeId, List<NodeStatus> others) {
  /**
   * The leader of the highest term. Its list of members counts, because this node's may be damaged.
   */
  Optional<NodeStatus> leader() {
    return others.stream()
        .filter(other -> other.getRole() == Role.LEADER && other.getReady())
        .max(Comparator.comparingLong(NodeStatus::getTerm));
  }

  /** The ready voters without damage, in order of id. */
  List<String> sources() {
    return others.stream()
        .filter(
            other ->
                other.getReady()
                    && !has(other, Problem.Cause.DAMAGED)
                    && !has(other, Problem.Cause.REBUILDING))
        .map(NodeStatus::getNodeId)
        .filter(voters()::contains)
        .sorted()
        .toList();
  }

  /** Empty if the sources are a quorum with the leader among them. */
  Optional<String> objection() {
    if (leader().isEmpty()) {
      return Optional.of("no other node leads");
    }
    NodeStatus leader = leader().get();
    if (!lists(leader, nodeId)) {
      return Optional.of(
          "the leader " + leader.getNodeId() + " does not list this node as a member");
    }
    if (others.stream().anyMatch(other -> has(other, Problem.Cause.DISPUTED))) {
      return Optional.of("the state hashes are disputed, and this node's data may decide that");
    }
    int quorum = voters().size() / 2 + 1;
    if (sources().size() < quorum) {
      return Optional.of(
          "a rebuild needs "
              + quorum
              + " other voters that are ready and undamaged, and finds "
              + (sources().isEmpty() ? "none" : "only " + String.join(", ", sources())));
    }
    return sources().contains(leader.getNodeId())
        ? Optional.empty()
        : Optional.of("the leader " + leader.getNodeId() + " is not verified itself");
  }

  /** Another voter whose repair has to end first. That of a removed node never ends. */
  Optional<String> otherRepair() {
    return others.stream()
        .filter(other -> has(other, Problem.Cause.REBUILDING))
        .map(NodeStatus::getNodeId)
        .filter(id -> !isRemoved(id))
        .findFirst();
  }

  private boolean isRemoved(String id) {
    return leader()
        .filter(leader -> !lists(leader, id) && leader.hasLogTail())
        .map(NodeStatus::getLogTail)
        .filter(tail -> !tail.getVotersList().contains(id) && !tail.getOldVotersList().contains(id))
        .isPresent();
  }

  private static boolean lists(NodeStatus leader, String id) {
    return Stream.of(
            leader.getMembersList(), leader.getListenersList(), leader.getReadReplicasList())
        .flatMap(List::stream)
        .anyMatch(member -> member.getNodeId().equals(id));
  }

  private List<String> voters() {
    return leader().stream()
        .flatMap(leader -> leader.getMembersList().stream())
        .map(io.rialto.proto.cluster.Member::getNodeId)
        .toList();
  }

  private static boolean has(NodeStatus status, Problem.Cause cause) {
    return status.getProblemsList().stream()
        .anyMatch(problem -> problem.getCause().equals(cause.label()));
  }
}
