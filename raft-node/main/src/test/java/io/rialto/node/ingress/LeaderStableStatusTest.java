package io.rialto.node.ingress;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.rialto.node.NodeCluster;
import io.rialto.node.TestCa;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.tls.TlsFolder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class LeaderStableStatusTest {

  @Test
  void aCallerWithoutLoginOrCertificateLearnsWhetherAFollowerReachesItsLeader(@TempDir Path work)
      throws Exception {
    try (NodeCluster cluster = new NodeCluster(work, "n1", "n2")) {
      cluster.useTls(new TestCa(work).issue("127.0.0.1"));
      cluster.startAll();
      cluster.execute(TestNode.add("alice", 1));
      String leader = cluster.leader();
      String follower = leader.equals("n1") ? "n2" : "n1";
      CloseRequest enable =
          CloseRequest.newBuilder().setUser("root").setPassword("correct horse battery").build();
      assertThat(AccessGrpc.newBlockingStub(cluster.channel(leader)).close(enable).getCode())
          .isEqualTo(ResultCode.OK);
      for (String node : List.of(leader, follower)) {
        await().atMost(PATIENCE).until(() -> cluster.status(node).getLeaderStableMillis() > 0);
      }
      TlsFolder folder = new TlsFolder(work.resolve("127.0.0.1"));
      ManagedChannel stranger =
          Grpc.newChannelBuilder(cluster.endpoint(follower), folder.ofClient()).build();
      try {
        await().atMost(PATIENCE).until(() -> status(stranger).getLeaderStableMillis() > 0);

        cluster.ingress(leader).port().refuseNewCalls();

        NodeStatus cut =
            await()
                .atMost(PATIENCE)
                .until(() -> status(stranger), status -> status.getLeaderStableMillis() == 0);
        assertThat(cut.getLeaderId()).as("Raft has a port of its own").isEqualTo(leader);
      } finally {
        stranger.shutdownNow();
      }
    }
  }

  private static NodeStatus status(ManagedChannel channel) {
    return ClusterGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance());
  }
}
