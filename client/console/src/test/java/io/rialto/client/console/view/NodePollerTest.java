package io.rialto.client.console.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.Role;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class NodePollerTest {
  private final AtomicReference<ClusterView> latest =
      new AtomicReference<>(new ClusterView(0, List.of()));

  @Test
  void aStrangerIsNamedAndCountsOnlyOnceItHasItsOwnVolumeBack() throws IOException {
    ScriptedLog log = new ScriptedLog();
    try (ScriptedNode n1 = new ScriptedNode(log);
        ScriptedNode n2 = new ScriptedNode(log);
        RialtoClient client = RialtoClient.connect(ClientOptions.of(List.of(n1.endpoint())));
        NodePoller poller = new NodePoller(client, List.of(n1.endpoint()), latest::set)) {
      n1.status =
          Nodes.status("n1", 5, Role.LEADER, "hash")
              .setClusterLife(7)
              .addMembers(Member.newBuilder().setNodeId("n1").setEndpoint(n1.endpoint()))
              .addMembers(Member.newBuilder().setNodeId("n2").setEndpoint(n2.endpoint()))
              .build();
      n2.status =
          Nodes.status("n2", 900, Role.LEADER, "other").setClusterLife(8).setTerm(9).build();
      poller.start();

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> {
                ClusterView view = latest.get();
                assertThat(view.leader().map(NodeView::id)).contains("n1");
                assertThat(view.logIndex()).isEqualTo(5);
                assertThat(Verdict.of(view, Map.of(), id -> "").text())
                    .isEqualTo("1 of 2 nodes are up. Another cluster answers for n2.");
              });

      n2.status = n1.status.toBuilder().setNodeId("n2").setRole(Role.FOLLOWER).build();
      await().atMost(Duration.ofMinutes(1)).until(() -> latest.get().serving() == 2);

      // Once it is no member, its address is anybody's.
      n2.status = n2.status.toBuilder().setClusterLife(8).build();
      n1.status = n1.status.toBuilder().removeMembers(1).build();
      await().atMost(Duration.ofMinutes(1)).until(() -> latest.get().nodes().size() == 1);
    }
  }
}
