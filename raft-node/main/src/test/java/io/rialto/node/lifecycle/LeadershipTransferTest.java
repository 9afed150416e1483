package io.rialto.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.NodeCluster;
import io.rialto.node.cluster.peers.PeerLimits;
import io.rialto.node.cluster.peers.Successors;
import io.rialto.node.health.Problem;
import io.rialto.node.health.Problem.Cause;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.PresentTerm;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.TransferLeadershipRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class LeadershipTransferTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  @Test
  void aLeaderThatStopsHandsOverUnlessNoQuorumWouldRemain(@TempDir Path work) throws Exception {
    try (NodeCluster cluster = new NodeCluster(work, NODES.toArray(String[]::new))) {
      cluster.startAll();
      cluster.execute(TestNode.add("alice", 1));
      String first = cluster.leader();
      await()
          .atMost(TestNode.PATIENCE)
          .until(
              () -> cluster.ingress(first).peers().successors().among(others(first)).isPresent());

      LeadershipTransfer.beforeStop(cluster.node(first), cluster.ingress(first), others(first));

      assertThat(cluster.node(first).machine().leadership().leading()).isFalse();
      cluster.stop(first);
      String second = cluster.leader();
      Successors successors = cluster.ingress(second).peers().successors();
      for (String other : others(second)) {
        await()
            .atMost(TestNode.PATIENCE)
            .until(() -> successors.isGone(other) == other.equals(first));
      }
      assertThat(cluster.ingress(second).peers().successors().among(others(second))).isEmpty();
      LeadershipTransfer.beforeStop(cluster.node(second), cluster.ingress(second), others(second));
      assertThat(cluster.node(second).machine().leadership().leading()).isTrue();
    }
  }

  @Test
  void aDamagedLeaderHandsOverToTheVoterWithoutAProblemOfItsOwn(@TempDir Path work)
      throws Exception {
    try (NodeCluster cluster = new NodeCluster(work, NODES.toArray(String[]::new))) {
      cluster.startAll();
      String damaged = cluster.leader();
      String healthy = others(damaged).get(1);
      report(cluster, healthy, Cause.ARCHIVE);
      report(cluster, others(damaged).get(0), Cause.DAMAGED);
      report(cluster, damaged, Cause.DAMAGED);

      await().atMost(TestNode.PATIENCE).until(cluster::leader, healthy::equals);

      assertThat(cluster.node(damaged).machine().fitness().getUnfitToLead()).isTrue();
      await().atMost(TestNode.PATIENCE).until(() -> cluster.status(damaged).getReady());
    }
  }

  @Tag("suite-cluster")
  @Test
  void aRequestedTransferWaitsForALaggingVoterWhileTheLeaderServes(@TempDir Path work)
      throws Exception {
    try (NodeCluster cluster = new NodeCluster(work, NODES.toArray(String[]::new))) {
      cluster.startAll();
      cluster.execute(TestNode.add("alice", 1));
      String first = cluster.leader();
      String lagging = others(first).get(0);
      var leader = ClusterGrpc.newFutureStub(cluster.channel(first));
      var request = TransferLeadershipRequest.newBuilder().setNodeId(lagging).build();
      CompletableFuture<Void> released = new CompletableFuture<>();
      Future<?> transfer;
      try {
        new Thread(() -> cluster.node(lagging).machine().withMachine(held -> released.join()))
            .start();
        RaftNode node = cluster.node(first);
        while (node.monitor().appliedIndex() - cluster.node(lagging).monitor().appliedIndex()
            <= PeerLimits.SUCCESSOR_LAG_ENTRIES_MAX + 10) {
          PresentTerm.submit(node.machine(), InProcessCluster.addition(node, "bob", "one")).join();
        }

        assertThat(leader.transferLeadership(request))
            .failsWithin(TestNode.PATIENCE)
            .withThrowableThat()
            .withMessageContaining(lagging + " is still catching up");
        transfer = leader.transferLeadership(request);
        cluster.execute(TestNode.add("alice", 1));
        assertThat(transfer).isNotDone();
      } finally {
        released.complete(null);
      }

      assertThat(transfer).succeedsWithin(TestNode.PATIENCE);
      assertThat(cluster.leader()).isEqualTo(lagging);
    }
  }

  private static void report(NodeCluster cluster, String id, Cause cause) {
    cluster.node(id).monitor().problems().add(() -> Optional.of(new Problem(cause, "in a test")));
  }

  private static List<String> others(String id) {
    return NODES.stream().filter(other -> !other.equals(id)).toList();
  }
}
