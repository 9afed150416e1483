package io.rialto.node.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.member.Member;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.server.RaftNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** One cluster of real Ratis servers and its read replica; the test asks in the replica's place. */
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReadReplicaTest {
  private static InProcessCluster cluster;
  private static Member replica;
  private static long admittedIndex;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    cluster =
        new InProcessCluster(
            directory,
            new RaftSettings(
                Duration.ofMillis(500),
                Duration.ofMillis(1_000),
                0,
                2_048,
                RaftSettings.UpkeepSettings.standard()));
    cluster.awaitAgreementAt(cluster.add("alice", "first").index());
    cluster.running().forEach(node -> node.storage().takeSnapshot().join());
    replica = cluster.startReadReplica("r1");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  @Order(1)
  void isAddedWithoutBeingWaitedForAndThenCatchesUp() {
    cluster.stop("r1");
    admittedIndex = eventually(() -> leader().replicas().add(replica, ReadReplicaTest::pass));

    cluster.start("r1");
    cluster.awaitAgreementAt(cluster.add("alice", "second").index());
    assertThat(cluster.running())
        .allSatisfy(node -> assertThat(node.machine().readReplicas()).containsExactly(replica));
    assertThatThrownBy(
            () -> leader().members().admit(replica, Long.MAX_VALUE, ReadReplicaTest::pass).join())
        .hasMessageContaining("never gets a vote");
  }

  @Test
  @Order(2)
  void whileDownItBlocksNoMembershipChangeAndIsNotDropped() throws Exception {
    cluster.stop("r1");
    Member newcomer = cluster.startNewcomer("n4");
    await()
        .atMost(InProcessCluster.PATIENCE)
        .until(
            () ->
                eventually(
                    () ->
                        leader()
                            .members()
                            .admit(
                                newcomer,
                                cluster.node("n4").monitor().appliedIndex(),
                                ReadReplicaTest::pass)));
    String leaving = cluster.leader().equals("n4") ? "n1" : "n4";
    eventually(
        () ->
            leader()
                .members()
                .checkRemoval(leaving, true)
                .thenCompose(leader().members()::remove)
                .thenApply(done -> true));
    cluster.stop(leaving);
    leader().members().look(System.nanoTime() + Duration.ofHours(1).toNanos());
    cluster.halts().removeIf(halt -> halt.startsWith(leaving));

    cluster.start("r1");
    cluster.awaitAgreementAt(cluster.add("alice", "third").index());
    assertThat(leader().replicas().wasRemoved(replica, admittedIndex)).isFalse();
  }

  @Test
  @Order(3)
  void makesNoQuorumAndStaysAReplicaUnderARestartedLeader() {
    String last = cluster.leader();
    var others = cluster.ids().stream().filter(id -> !id.equals(last) && !id.equals("r1")).toList();
    others.forEach(cluster::stop);
    await()
        .atMost(InProcessCluster.PATIENCE)
        .until(() -> !cluster.node(last).machine().leadership().leading());
    cluster.stop(last);
    long term = cluster.node("r1").machine().leadership().term();
    await()
        .during(Duration.ofSeconds(2))
        .until(() -> cluster.node("r1").machine().leadership().term() == term);

    others.forEach(cluster::start);
    cluster.start(last);
    cluster.awaitAgreementAt(cluster.add("alice", "fourth").index());
    assertThat(leader().machine().readReplicas()).containsExactly(replica);
    assertThat(cluster.halts()).isEmpty();
  }

  @Test
  @Order(4)
  void haltsAloneWhenItsHashDiffersFromTheVoters() throws Exception {
    cluster.corrupt("r1");
    long index = cluster.add("alice", "corrupted").index();
    await()
        .atMost(InProcessCluster.PATIENCE)
        .until(
            () ->
                cluster.running().stream().allMatch(node -> node.monitor().hashAt(index) != null));

    cluster.submitHashes(index);

    await().atMost(InProcessCluster.PATIENCE).until(() -> !cluster.halts().isEmpty());
    assertThat(cluster.halts()).allMatch(halt -> halt.startsWith("r1: DIVERGED"));
  }

  @Test
  @Order(5)
  void onlyAConfigurationLaterThanItsAdmissionProvesItsRemoval() throws Exception {
    eventually(() -> leader().replicas().remove("r1").thenApply(done -> true));

    assertThat(leader().replicas().wasRemoved(replica, admittedIndex)).isTrue();
    assertThatThrownBy(() -> leader().replicas().wasRemoved(replica, Long.MAX_VALUE))
        .hasMessageContaining("outdated");
  }

  private static RaftNode leader() {
    return cluster.node(cluster.leader());
  }

  private static CompletableFuture<Void> pass() {
    return CompletableFuture.completedFuture(null);
  }

  /** A change is refused while the previous one, or an election, is in flight. */
  private static <T> T eventually(Callable<CompletableFuture<T>> change) {
    return await()
        .atMost(InProcessCluster.PATIENCE)
        .ignoreExceptions()
        .until(() -> change.call().get(10, SECONDS), result -> true);
  }
}
