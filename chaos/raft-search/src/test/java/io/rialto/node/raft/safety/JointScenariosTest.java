package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.process.ExitCode;
import io.rialto.node.raft.membership.MemberChanges;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Four voters remove one. The joint configuration reaches one follower, and the leader is lost. */
@Tag("P1")
@Tag("full")
class JointScenariosTest {
  private TestCluster cluster;
  private TestNode leaving;

  @AfterEach
  void stop() {
    cluster.trace.lines().forEach(System.out::println);
    cluster.close();
  }

  /** Returns the follower that has the change. The network keeps it from all others. */
  private TestNode loseLeader(boolean reachesLeavingVoter) throws IOException {
    cluster = new TestCluster(4);
    TestNode leader = cluster.testbed.nodes.get(0);
    leaving = cluster.testbed.nodes.get(3);
    leaving.expectHalt(ExitCode.REMOVED);
    TestNode reached = reachesLeavingVoter ? leaving : cluster.testbed.nodes.get(1);
    cluster.testbed.network.watch(
        (id, request) -> id.equals(reached.id) || !changesVoters(request) ? request : null);
    MemberChanges changes = leader.raft().members();
    cluster.trace.await(
        "the removal begins",
        () -> {
          if (cluster.leader().filter(leader::equals).isPresent()) {
            CompletableFuture<?> removal =
                changes.checkRemoval(leaving.id, true).thenCompose(changes::remove);
            cluster.trace.await("it begins or fails", () -> removal.isDone() || isJoint(reached));
          } else {
            cluster
                .leader()
                .ifPresent(
                    other ->
                        other
                            .raft()
                            .leader()
                            .transferLeadership(leader.id)
                            .exceptionally(retried -> null)
                            .join());
          }
          return isJoint(reached);
        });
    leader.kill();
    long lostTerm = leader.durable().last().getTerm();
    cluster.trace.await(
        "the longest log is elected", () -> reached.durable().last().getTerm() > lostTerm);
    return reached;
  }

  private static boolean changesVoters(Object request) {
    return request instanceof AppendEntriesRequestProto append
        && append.getEntriesList().stream()
            .anyMatch(entry -> entry.getConfigurationEntry().getPeersCount() == 3);
  }

  private static boolean isJoint(TestNode node) {
    return node.durable().configuration().orElseThrow().getConfigurationEntry().getOldPeersCount()
        > 0;
  }

  private void requireRemoval() {
    cluster.testbed.network.watch((id, request) -> request);
    cluster.trace.await("the removed voter exits", leaving::hasHalted);
    cluster.checkDeposits();
    assertThat(cluster.running()).hasSize(2).noneMatch(JointScenariosTest::isJoint);
  }

  @Test
  void aLeavingVoterPassesOnTheLongestLogAndLeavesTheEndOfTheChangeToOthers() throws IOException {
    loseLeader(true);
    leaving.cutPower();
    leaving.start();
    AtomicBoolean hasHandedOver = new AtomicBoolean();
    cluster.testbed.network.watch(
        (id, request) -> {
          if (request instanceof StartLeaderElectionRequestProto) {
            hasHandedOver.set(true);
          }
          return hasHandedOver.get() || Messages.sender(request).equals(leaving.id)
              ? request
              : null;
        });
    cluster.trace.await("it asks a successor to stand", hasHandedOver::get);

    requireRemoval();

    assertThat(isJoint(leaving)).as("its log still names it").isTrue();
  }

  @Test
  void aNewLeaderKeepsTheOldVotersUntilTheJointConfigurationIsCommitted() throws IOException {
    assertThat(isJoint(loseLeader(false))).isTrue();

    requireRemoval();
  }
}
