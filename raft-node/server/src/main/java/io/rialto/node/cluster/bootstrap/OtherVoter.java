package io.rialto.node.cluster.bootstrap;

import io.rialto.node.directory.Floor;
import io.rialto.node.directory.Incarnation;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.LogTail;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The other voter in a cluster of two, which can commit no barrier alone. It had to acknowledge
 * every committed entry, so the end of its log serves as the floor.
 *
 * <p>That holds only if the latest configuration in its log, committed or not, names just these
 * two. If it has a membership change, the new members may have gone on without it, and the empty
 * node waits. It also waits while the other voter has a floor itself. A former voter that missed
 * the end of its removal may claim to be the other one too, so the most complete log counts. The
 * empty node starts in the other's current term.
 */
public record OtherVoter(String nodeId, NodeStatus status) {

  /**
   * The node whose status lists itself and this node, and nobody else. A former voter that missed
   * the end of its removal may do so too, but its log ends earlier.
   */
  public static Optional<OtherVoter> among(Collection<NodeStatus> statuses, String nodeId) {
    return statuses.stream()
        .map(status -> new OtherVoter(nodeId, status))
        .filter(
            other ->
                other.areBoth(
                    other.status.getMembersList().stream().map(Member::getNodeId).toList()))
        .max(
            Comparator.comparing(
                other -> other.status.getLogTail(),
                Comparator.comparingLong(LogTail::getTerm)
                    .thenComparingLong(LogTail::getLogIndex)));
  }

  private boolean areBoth(List<String> ids) {
    return Set.copyOf(ids).equals(Set.of(nodeId, status.getNodeId()));
  }

  /**
   * The other's term may be later than its last entry's: it may have elected this node, which must
   * not lead that term again.
   */
  public Optional<Floor> floor() {
    LogTail tail = status.getLogTail();
    return objection().isEmpty()
        ? Optional.of(new Floor(tail.getTerm(), tail.getLogIndex(), status.getTerm()))
        : Optional.empty();
  }

  /** Just after a restore, even the states above the floor may have the former incarnation. */
  Incarnation incarnation() {
    long id = Incarnations.of(status);
    return id != 0 && id != status.getClusterLife()
        ? Incarnation.restored(id)
        : new Incarnation(id, status.getLogTail().getLogIndex());
  }

  /** Why the other's log may lack a committed entry, and what to do. */
  public Optional<String> objection() {
    String other = status.getNodeId();
    LogTail tail = status.getLogTail();
    if (status.getMoving()) {
      return Optional.of(other + " waits at a new address: see its status");
    }
    if (!status.hasLogTail()) {
      return Optional.of(
          "%s runs a version that does not say where its log ends. Restart %s with this node's version, on the same data directory"
              .formatted(other, other));
    }
    // A status lists the old members until a change is complete, and the new ones may have gone on.
    if (!areBoth(tail.getVotersList())
        || !(tail.getOldVotersList().isEmpty() || areBoth(tail.getOldVotersList()))) {
      return Optional.of(
          "the log of %s has a change to the voters %s, who may hold later entries. Start them, and name all of them in --members. If they elect no leader, see docs/operating/recovery.md"
              .formatted(other, String.join(", ", tail.getVotersList())));
    }
    return tail.getComplete()
        ? Optional.empty()
        : Optional.of("waiting until the log of " + other + " is complete: see its status");
  }
}
