package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.policy.Callers.trading;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.rialto.node.NodeCluster;
import io.rialto.node.TestCa;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ops.QuorumProbe;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.tls.TlsFolder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What real nodes with TLS and authentication tell a node on an empty directory. */
@Tag("P1")
@Tag("full")
class QuorumProbeTest {
  @TempDir private Path work;
  private NodeCluster cluster;
  private String leader;
  private String follower;
  private ManagedChannel stranger;

  @BeforeEach
  void start() throws Exception {
    cluster = new NodeCluster(work, "n1", "n2");
    cluster.useTls(new TestCa(work).issue("127.0.0.1"));
    cluster.startAll();
    assertThat(cluster.execute(TestNode.add("nobody", 1)).getCode()).isEqualTo(ResultCode.OK);
    leader = cluster.leader();
    follower = leader.equals("n1") ? "n2" : "n1";
    TlsFolder folder = new TlsFolder(work.resolve("127.0.0.1"));
    stranger = Grpc.newChannelBuilder(cluster.endpoint(leader), folder.ofClient()).build();
    assertThat(trading(new Callers(stranger).root).summary(QuorumProbe.REQUEST).hasSummary())
        .isTrue();
  }

  @AfterEach
  void stop() {
    stranger.shutdownNow();
    cluster.close();
  }

  @Test
  void onlyAQuorumRefusesTheProbeAsNotLoggedIn() throws Exception {
    for (String node : List.of(leader, follower)) {
      long before = cluster.node(node).machine().standing().applied().index();
      SummaryReply reply =
          await().atMost(PATIENCE).until(() -> probe(node), QuorumProbeTest::provesQuorum);
      assertThat(reply.getCode()).isEqualTo(ResultCode.NOT_LOGGED_IN);
      assertThat(reply.hasSummary()).isFalse();
      assertThat(cluster.node(cluster.leader()).machine().standing().applied().index())
          .isGreaterThan(before);
    }
    await()
        .atMost(PATIENCE)
        .until(
            () -> trading(stranger).summary(QuorumProbe.REQUEST).getCode(),
            ResultCode.OVERLOADED::equals);

    cluster.stop(follower);

    assertThat(provesQuorum(probe(leader))).as("before it has stepped down").isFalse();
    await().atMost(PATIENCE).until(() -> !cluster.node(leader).machine().leadership().leading());
    assertThat(provesQuorum(probe(leader))).as("without a leader").isFalse();
  }

  private SummaryReply probe(String node) throws Exception {
    return cluster.futures(node).summary(QuorumProbe.REQUEST).get();
  }

  private static boolean provesQuorum(SummaryReply reply) {
    return QuorumProbe.provesQuorum(reply.getCode());
  }
}
