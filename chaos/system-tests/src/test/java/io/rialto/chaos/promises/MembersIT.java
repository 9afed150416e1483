package io.rialto.chaos.promises;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.MemberChanges;
import io.rialto.client.cli.ClusterFile;
import io.rialto.proto.cluster.JoinRequest;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.MembershipGrpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Members come and go while commands are answered, and clients need not know. */
@Tag("P1")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
class MembersIT {

  private static final int SOME = 50;

  private TrialCluster cluster;

  @BeforeAll
  void start() throws IOException, InterruptedException {
    // Newcomers need a snapshot: the log does not reach back to the beginning.
    cluster = TrialCluster.start("members", false, TrialCluster.SHORT_LOG);
  }

  @AfterAll
  void stop() throws IOException {
    cluster.close();
  }

  @Test
  @Order(1)
  void whatWouldLeaveNoSpareIsRefused() {
    assertThat(fault(() -> members().remove("n1", false)))
        .contains("2 answer and 2 are needed: none could fail");
    assertThat(cluster.processes().nodes()).containsExactly("n1", "n2", "n3");
  }

  @Test
  @Order(2)
  void aWrongAddressCostsNothing() throws IOException, InterruptedException {
    String taken = cluster.processes().file().node("n1").raftEndpoint();

    assertThat(fault(() -> members().add("n9", Optional.of(taken + "/" + taken)))).isNotEmpty();

    assertThat(cluster.processes().nodes()).containsExactly("n1", "n2", "n3");
    assertThatThrownBy(this::joinFromNowhere)
        .hasMessageContainingAll(
            "n1 cannot connect to 127.0.0.1:", "n2 cannot", "n3 cannot", "n8 does not answer");
    try (NumberedAdds load = new NumberedAdds(cluster, "wrong-address")) {
      load.awaitMore(SOME);
      load.assertEachWasDoneOnceAndInOrder();
    }
  }

  @Test
  @Order(3)
  void everyNodeIsReplacedUnderLoadWithKillsInTheMiddle() throws IOException, InterruptedException {
    List<String> before = List.copyOf(cluster.nodes());
    // Its client is told of the first three, and of no other.
    try (NumberedAdds load = new NumberedAdds(cluster, "replaced")) {
      load.awaitMore(SOME);

      members().replace("n1", Optional.empty());
      load.awaitMore(SOME);

      cluster.meetMembers();
      cluster.processes().kill("n2");
      members().replace("n2", Optional.empty());
      load.awaitMore(SOME);

      cluster.meetMembers();
      cluster.makeLead("n1.2");
      CompletableFuture<String> last = CompletableFuture.supplyAsync(() -> uncheckedReplace("n3"));
      await().atMost(TrialCluster.PATIENCE).until(() -> cluster.processes().isRunning("n3.2"));
      cluster.meetMembers();
      // A leader has begun to bring it up.
      String leader =
          await()
              .atMost(TrialCluster.PATIENCE)
              .until(() -> cluster.status("n3.2").getLeaderId(), id -> !id.isEmpty());
      cluster.processes().kill(leader);
      if (!leader.equals("n3")) {
        cluster.processes().launch(leader);
      }
      last.join();
      load.awaitMore(SOME);

      cluster.meetMembers();
      assertThat(cluster.nodes()).hasSize(3).doesNotContainAnyElementsOf(before);
      load.assertEachWasDoneOnceAndInOrder();
    }
    cluster.awaitSameHash();
  }

  /**
   * As a node behind a firewall that lets calls out and none in: its ports are bound, and take
   * nobody.
   */
  private void joinFromNowhere() throws IOException, InterruptedException {
    ClusterFile file = cluster.processes().file();
    ManagedChannel leader =
        NettyChannelBuilder.forTarget(file.node(cluster.leader()).endpoint())
            .usePlaintext()
            .build();
    try (Socket engine = new Socket();
        Socket service = new Socket()) {
      MembershipGrpc.newBlockingStub(leader)
          .join(
              JoinRequest.newBuilder()
                  .setClusterId(file.clusterId())
                  .setNewestRowForm(cluster.status("n1").getRowForm())
                  .setNewcomer(
                      Member.newBuilder()
                          .setNodeId("n8")
                          .setRaftEndpoint(bind(engine))
                          .setEndpoint(bind(service)))
                  .build());
    } finally {
      leader.shutdownNow();
    }
  }

  private static String bind(Socket deaf) throws IOException {
    deaf.bind(new InetSocketAddress("127.0.0.1", 0));
    return "127.0.0.1:" + deaf.getLocalPort();
  }

  private MemberChanges members() {
    return new MemberChanges(cluster.processes());
  }

  private String uncheckedReplace(String node) {
    try {
      return members().replace(node, Optional.empty());
    } catch (ClusterException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private interface Change {
    void make() throws ClusterException, InterruptedException;
  }

  private static String fault(Change change) {
    try {
      change.make();
      return "";
    } catch (ClusterException | InterruptedException refused) {
      return refused.getMessage();
    }
  }
}
