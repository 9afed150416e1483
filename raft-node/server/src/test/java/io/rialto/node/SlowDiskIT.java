package io.rialto.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.proto.cluster.Problem;
import io.rialto.proto.cluster.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three real processes; the leader's disk is slow, and then its successor's hangs. */
@Tag("full")
@Tag("suite-repair")
class SlowDiskIT {
  @Test
  void aLeaderWithASlowOrHungDiskIsNamedAndReplaced() throws Exception {
    Path directory = NodeProcesses.directory("slow-disk");
    FaultyDisk disk = FaultyDisk.in(directory);
    disk.concern("/current/log_");
    try (NodeProcesses nodes = new NodeProcesses(directory, disk::environment)) {
      nodes.startAll();
      nodes.awaitAdded("n1", "before");
      String slow = nodes.leader();

      disk.slow(slow);
      awaitCauses(nodes, slow, List.of("slow-disk"));
      assertThat(nodes.get(slow, "metrics").body())
          .contains("rialto_problem{cause=\"slow-disk\"} 1", "rialto_problem{cause=\"damaged\"} 0");
      String hung = awaitSuccessor(nodes, slow);
      nodes.awaitAdded(slow, "slow");
      disk.heal(slow);

      disk.hang(hung);
      nodes.awaitAdded(awaitSuccessor(nodes, hung), "hung");
      awaitCauses(nodes, hung, List.of("slow-disk"));
      disk.heal(hung);

      awaitCauses(nodes, slow, List.of());
      awaitCauses(nodes, hung, List.of());
      nodes.awaitSameHash();
      assertThat(nodes.awaitCashCents(hung)).isEqualTo(300);
    }
  }

  private static void awaitCauses(NodeProcesses nodes, String node, List<String> causes) {
    await()
        .atMost(NodeProcesses.PATIENCE)
        .until(
            () -> nodes.status(node).getProblemsList().stream().map(Problem::getCause).toList(),
            causes::equals);
  }

  private static String awaitSuccessor(NodeProcesses nodes, String former) {
    return await()
        .atMost(NodeProcesses.PATIENCE)
        .until(
            () ->
                NodeProcesses.IDS.stream()
                    .filter(id -> !id.equals(former) && nodes.status(id).getRole() == Role.LEADER)
                    .findAny(),
            Optional::isPresent)
        .orElseThrow();
  }
}
