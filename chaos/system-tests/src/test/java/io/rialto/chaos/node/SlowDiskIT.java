package io.rialto.chaos.node;

import static io.rialto.chaos.promises.TrialCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.promises.TrialCluster;
import io.rialto.proto.cluster.Problem;
import io.rialto.proto.cluster.Role;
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
    try (TrialCluster cluster = TrialCluster.create("slow-disk", 3)) {
      FaultyDisk disk = FaultyDisk.in(cluster);
      disk.concern("/current/log_");
      cluster.launchAll();
      cluster.deposit("n1");
      String slow = cluster.leader();

      disk.slow(slow);
      awaitCauses(cluster, slow, List.of("slow-disk"));
      assertThat(HealthPages.get(cluster, slow, "metrics").body())
          .contains("rialto_problem{cause=\"slow-disk\"} 1", "rialto_problem{cause=\"damaged\"} 0");
      String hung = awaitSuccessor(cluster, slow);
      cluster.deposit(slow);
      disk.heal(slow);

      disk.hang(hung);
      cluster.deposit(awaitSuccessor(cluster, hung));
      awaitCauses(cluster, hung, List.of("slow-disk"));
      disk.heal(hung);

      awaitCauses(cluster, slow, List.of());
      awaitCauses(cluster, hung, List.of());
      cluster.awaitSameHash();
      assertThat(cluster.depositedCents(hung)).isEqualTo(300);
    }
  }

  private static void awaitCauses(TrialCluster cluster, String node, List<String> causes) {
    soon()
        .until(
            () -> cluster.status(node).getProblemsList().stream().map(Problem::getCause).toList(),
            causes::equals);
  }

  private static String awaitSuccessor(TrialCluster cluster, String former) {
    return soon()
        .until(
            () ->
                cluster.nodes().stream()
                    .filter(id -> !id.equals(former) && cluster.status(id).getRole() == Role.LEADER)
                    .findAny(),
            Optional::isPresent)
        .orElseThrow();
  }
}
