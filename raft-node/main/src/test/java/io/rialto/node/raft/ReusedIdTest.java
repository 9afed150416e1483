package io.rialto.node.raft;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.raft.membership.ReplicaChanges;
import io.rialto.node.raft.ratis.RaftSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that restarted from a snapshot, with a removed node in the log before it. */
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReusedIdTest {
  private static final Member REMOVED = InProcessCluster.member("r1");
  private static InProcessCluster cluster;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    cluster =
        new InProcessCluster(
            directory,
            new RaftSettings(
                Duration.ofMillis(500),
                Duration.ofMillis(1_000),
                1_000,
                2_048,
                RaftSettings.UpkeepSettings.standard()));
    add(REMOVED);
    change(replicas -> replicas.remove("r1"));
    cluster.awaitAgreementAt(cluster.add("alice", "removed").index());
    cluster.running().forEach(node -> node.storage().takeSnapshot().join());
    List<String> voters = List.copyOf(cluster.ids());
    voters.forEach(cluster::stop);
    voters.forEach(cluster::start);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  @Order(1)
  void theIdStaysTaken() {
    Membership membership = cluster.membershipOf("n2");
    assertThat(membership.formerIds()).containsExactly("r1");
    assertThat(membership.isAnothers(InProcessCluster.member("r1"))).isTrue();
    assertThat(membership.isAnothers(REMOVED)).isFalse();
  }

  /** Skips the check of the ID, as a join does on a node that is down. */
  @Test
  @Order(2)
  void entriesForAReusedIdGoToItsNewAddress() {
    Member reused = cluster.startReadReplica("r1");
    cluster.ids().forEach(id -> cluster.membershipOf(id).meet(reused));
    add(reused);

    cluster.awaitAgreementAt(cluster.add("alice", "reused").index());
    assertThat(cluster.halts()).isEmpty();
  }

  private static void add(Member replica) {
    change(replicas -> replicas.add(replica, () -> CompletableFuture.completedFuture(null)));
  }

  /** A change is refused while the previous one, or an election, is in flight. */
  private static void change(Function<ReplicaChanges, CompletableFuture<?>> change) {
    await()
        .atMost(InProcessCluster.PATIENCE)
        .ignoreExceptions()
        .untilAsserted(
            () -> change.apply(cluster.node(cluster.leader()).replicas()).get(10, SECONDS));
  }
}
