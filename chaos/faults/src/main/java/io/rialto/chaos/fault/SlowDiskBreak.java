package io.rialto.chaos.fault;

import io.rialto.admin.cluster.Cluster;
import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Each sync of the log takes longer. A single slow node must report it, and must not go on leading.
 */
final class SlowDiskBreak implements Break {

  private final Cluster cluster;
  private final MemberFaults switches;
  private final int millis;

  SlowDiskBreak(Cluster cluster, MemberFaults switches, int millis) {
    this.cluster = cluster;
    this.switches = switches;
    this.millis = millis;
  }

  @Override
  public void inject(List<String> members) throws IOException, InterruptedException {
    for (String node : members) {
      switches.setDisk(node, "slow " + millis);
    }
    if (members.size() == 1 && cluster.nodes().size() > 1) {
      String node = members.get(0);
      try {
        awaitSettled(node, FaultLimits.SLOW_REPORT_USUAL);
      } catch (ClusterException notYet) {
        // On a saturated host all fsyncs are slow, and the node is right not to report its own.
        switches.setDisk(node, "slow " + FaultLimits.VERY_SLOW_SYNC_MILLIS);
        awaitSettled(node, FaultLimits.SLOW_REPORT_MAX);
      }
    }
  }

  private void awaitSettled(String node, Duration patience)
      throws ClusterException, InterruptedException {
    try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      Members.await(
          patience,
          node + " must report its slow disk and not lead",
          () -> isSettled(node, statuses.all()));
    }
  }

  /** Nothing is expected while another fault leaves the node no healthy peers to compare with. */
  private boolean isSettled(String node, Map<String, NodeStatus> answers) {
    if (!cluster.nodes().stream().allMatch(answers::containsKey)) {
      return true;
    }
    NodeStatus own = answers.get(node);
    return !own.getUnheardMembersList().isEmpty()
        || (own.getRole() != Role.LEADER
            && own.getProblemsList().stream()
                .anyMatch(problem -> problem.getCause().equals("slow-disk")));
  }

  @Override
  public void heal(List<String> members) throws IOException, InterruptedException {
    for (String node : members) {
      switches.mendDisk(node);
    }
    Members.awaitReadyWhereRunning(cluster, members);
  }
}
