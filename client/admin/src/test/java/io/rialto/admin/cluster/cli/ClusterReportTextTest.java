package io.rialto.admin.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.rialto.admin.cluster.ClusterReport;
import io.rialto.admin.cluster.HashComparison;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterReportTextTest {

  @Test
  void whatNodesWaitForIsSaidOnce() {
    NodeStatus waiting = NodeStatus.newBuilder().setBlank(true).setWaits("n3 holds data").build();
    NodeStatus alone =
        NodeStatus.newBuilder().setRole(Role.FOLLOWER).setWaits("n3 holds data").build();
    ClusterReport report =
        report(Optional.empty(), node("n1", waiting), node("n2", waiting), node("n3", alone));

    String table = ClusterReportText.table(report);

    assertThat(table).containsOnlyOnce("n3 holds data.").contains("n1    WAITING    no");
    assertThat(ClusterReportText.json(report).at("/nodes/2/waits").asText())
        .isEqualTo("n3 holds data");
  }

  @Test
  void longNodeIdsKeepTheColumnsAligned() {
    NodeStatus leader = NodeStatus.newBuilder().setRole(Role.LEADER).build();

    assertThat(ClusterReportText.table(report(Optional.empty(), node("rialto-node-0", leader))))
        .contains("node          role", "rialto-node-0 LEADER");
  }

  @Test
  void aListenerIsNamed() {
    NodeStatus.Builder leader = NodeStatus.newBuilder().setRole(Role.LEADER);
    leader.addListenersBuilder().setNodeId("n2").setEndpoint("h:2");
    NodeStatus.Builder listener = NodeStatus.newBuilder().setNodeId("n2").setRole(Role.FOLLOWER);
    listener.addMembersBuilder().setNodeId("n1");
    ClusterReport report =
        report(Optional.of("n1"), node("n1", leader.build()), node("n2", listener.build()));

    assertThat(ClusterReportText.table(report))
        .contains("n2 at h:2 is a learner", "n2    LISTENER");
    assertThat(ClusterReportText.json(report).at("/listeners/0/id").asText()).isEqualTo("n2");
  }

  @Test
  void buildsAreToldApartDuringARollingUpgrade() {
    NodeStatus released = NodeStatus.newBuilder().setRole(Role.LEADER).build();
    NodeStatus upgraded = NodeStatus.newBuilder().setCommit("abc1234").build();
    ClusterReport mixed = report(Optional.of("n1"), node("n1", released), node("n2", upgraded));

    assertThat(ClusterReportText.table(mixed)).contains("builds: n1 unknown, n2 abc1234");
    assertThat(ClusterReportText.json(mixed).at("/nodes/1/commit").asText()).isEqualTo("abc1234");
    assertThat(ClusterReportText.table(report(Optional.of("n1"), node("n1", released))))
        .doesNotContain("builds");
  }

  @Test
  void aReadyNodeWithAProblemIsNamedAndNotHealthy() {
    NodeStatus.Builder status = NodeStatus.newBuilder().setRole(Role.LEADER).setReady(true);
    assertThat(report(Optional.of("n1"), node("n1", status.build())).isHealthy()).isTrue();

    status.addProblemsBuilder().setCause("a-later-cause").setDetail("100% broken");
    ClusterReport sick = report(Optional.of("n1"), node("n1", status.build()));

    assertThat(sick.isHealthy()).isFalse();
    assertThat(ClusterReportText.table(sick))
        .contains("n1: a-later-cause: 100% broken", "not healthy: n1.");
    assertThat(ClusterReportText.json(sick).at("/nodes/0/problems").toString())
        .isEqualTo("[{\"cause\":\"a-later-cause\",\"detail\":\"100% broken\"}]");
  }

  @Test
  void twoHashesForOneIndexAreSaidToDifferButAForgottenOneIsNot() {
    ByteString hash = ByteString.copyFrom(new byte[32]);
    HashComparison two = new HashComparison(7, Map.of("n1", hash, "n2", hash.substring(1)));
    HashComparison one = new HashComparison(7, Map.of("n1", hash, "n2", ByteString.EMPTY));

    assertThat(ClusterReportText.table(report(Optional.of("n1"), two)))
        .contains("hashes differ at log index 7");
    assertThat(report(Optional.of("n1"), two).isHealthy()).isFalse();
    assertThat(ClusterReportText.table(report(Optional.of("n1"), one)))
        .contains("could not be shown to match");
  }

  private static ClusterReport report(Optional<String> leader, ClusterReport.Node... nodes) {
    return report(
        leader, new HashComparison(1, Map.of("n1", ByteString.copyFrom(new byte[32]))), nodes);
  }

  private static ClusterReport report(
      Optional<String> leader, HashComparison hashes, ClusterReport.Node... nodes) {
    return new ClusterReport("c1", leader, 0, hashes, List.of(nodes), null, null, Optional.empty());
  }

  private static ClusterReport.Node node(String id, NodeStatus status) {
    return new ClusterReport.Node(
        id, "h:1", 7, true, false, false, Optional.of(status), 0, id + ".log");
  }
}
