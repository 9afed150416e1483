package io.rialto.node.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.member.Member;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.PresentTerm;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.server.RaftNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real engines take a newcomer in, and the test asks for each step in its place. */
@Tag("full")
class ListenerTest {
  private static final RaftSettings SETTINGS =
      new RaftSettings(
          Duration.ofMillis(500),
          Duration.ofMillis(1_000),
          0,
          2_048,
          RaftSettings.UpkeepSettings.standard());

  private InProcessCluster cluster;
  private Member newcomer;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    cluster = new InProcessCluster(directory, SETTINGS);
    cluster.awaitAgreementAt(cluster.add("alice", "first").index());
    cluster.running().forEach(node -> node.storage().takeSnapshot().join());
    newcomer = cluster.startNewcomer("n4");
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.halts()).isEmpty();
  }

  @Test
  void getsAVoteWhenItHasAppliedTheLogAndCanUseItAtOnce() throws Exception {
    // A long read, such as a dump from the archive, outlasts the snapshot's installation.
    StateView reading = cluster.node("n4").machine().view();
    cluster.hold("n4");
    try {
      cluster.add("alice", "not applied");
      askUntil(false);
      await()
          .atMost(InProcessCluster.PATIENCE)
          .during(Duration.ofSeconds(1))
          .until(() -> !ask(newcomer));
    } finally {
      cluster.release("n4");
    }
    askUntil(true);

    assertThat(cluster.node("n4").monitor().snapshotFigures().installed()).isPositive();
    reading.close();
    // Three of four are needed.
    cluster.stop(cluster.leader());
    assertServesWithTheNewcomer();
  }

  @Test
  void countsForNoMajorityAndOutlivesItsRestartAndItsLeader() throws Exception {
    askUntil(false);
    assertServesWithTheNewcomer();
    cluster.stop("n4");
    cluster.stop("n1");
    cluster.add("alice", "two of three");

    cluster.stop("n2");
    cluster.start("n4");
    await()
        .atMost(InProcessCluster.PATIENCE)
        .until(() -> cluster.node("n4").monitor().status().role().equals("CANDIDATE"));
    cluster.start("n2");
    askUntil(true);

    assertServesWithTheNewcomer();
    await()
        .atMost(InProcessCluster.PATIENCE)
        .ignoreExceptions()
        .until(
            () -> {
              leader().leader().transferLeadership("n4").join();
              return cluster.leader().equals("n4");
            });
  }

  @Test
  void aPromotionGoesOnWhoseLeaderIsLostInEitherHalf() throws Exception {
    askUntil(false);
    cluster.stop(cluster.follower());
    assertServesWithTheNewcomer();

    interrupt(members -> members.admit(newcomer, Long.MAX_VALUE, ListenerTest::pass));
    cluster.add("alice", "between the halves");
    askUntil(false);
    letTheListenerGo();
    interrupt(members -> members.letVote(term(), newcomer));

    // Three of four are needed.
    assertServesWithTheNewcomer();
    assertThat(ask(newcomer)).isTrue();
  }

  /**
   * The change reaches the newcomer and no majority; the leader gives up, and the newcomer is
   * restarted.
   */
  private void interrupt(Consumer<MemberChanges> change) {
    String follower = cluster.follower();
    RaftNode leaving = cluster.node(follower);
    RaftNode leader = leader();
    long before = leader.machine().lastLogIndex();

    CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> cluster.stop(follower));
    await()
        .atMost(InProcessCluster.PATIENCE)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> !takesEntries(leaving));
    change.accept(leader.members());
    await()
        .atMost(InProcessCluster.PATIENCE)
        .until(
            () ->
                cluster.node("n4").machine().lastLogIndex() > before
                    && !leader.machine().leadership().leading());
    stopped.join();
    cluster.stop("n4");
    cluster.start("n4");
    cluster.start(follower);
  }

  @Test
  void anUpgradeIsRefusedUntilTheLeaderHasAppliedTheNewVoter() {
    String id = cluster.leader();
    RaftNode leader = cluster.node(id);
    long before = leader.machine().lastLogIndex();
    cluster.hold(id);
    try {
      PresentTerm.submit(leader.machine(), InProcessCluster.addition(leader, "alice", "held"));
      await()
          .atMost(InProcessCluster.PATIENCE)
          .until(() -> leader.machine().lastLogIndex() > before);
      leader.members().letVote(term(), newcomer).join();

      assertThatThrownBy(() -> leader.members().withoutNewcomers(term -> pass()).join())
          .hasMessageContaining("n4 is being taken in");
    } finally {
      cluster.release(id);
    }
    assertServesWithTheNewcomer();
    assertThat(leader.members().withoutNewcomers(term -> pass())).isCompleted();
  }

  @Test
  void holdsOtherChangesUpOnlyAsLongAsItAsks() throws Exception {
    askUntil(false);
    Member next = cluster.startNewcomer("n5");

    assertThatThrownBy(() -> ask(next)).hasMessageContaining("one change at a time: n4");
    assertThatThrownBy(() -> leader().members().checkRemoval("n1", true).get())
        .hasMessageContaining("one change at a time: n4");

    letTheListenerGo();
    newcomer = next;
    askUntil(true);
  }

  private void letTheListenerGo() throws IOException {
    RaftNode leader = leader();
    long before = leader.machine().lastLogIndex();
    leader
        .members()
        .look(
            System.nanoTime()
                + TimeUnit.MILLISECONDS.toNanos(MemberChanges.LISTENER_SILENT_MILLIS_MAX));
    // A change is two entries.
    await()
        .atMost(InProcessCluster.PATIENCE)
        .until(() -> leader.monitor().appliedIndex() >= before + 2);
  }

  private void assertServesWithTheNewcomer() {
    long index = cluster.add("alice", UUID.randomUUID().toString()).index();
    cluster.awaitAgreementAt(index);
    assertThat(cluster.node("n4").monitor().hashAt(index))
        .isNotNull()
        .isEqualTo(leader().monitor().hashAt(index));
  }

  private void askUntil(boolean hasVote) {
    await()
        .atMost(InProcessCluster.PATIENCE)
        .ignoreException(ExecutionException.class)
        .until(() -> ask(newcomer) == hasVote);
  }

  private boolean ask(Member node) throws ExecutionException, InterruptedException {
    return leader()
        .members()
        .admit(node, cluster.node(node.id()).monitor().appliedIndex(), ListenerTest::pass)
        .get();
  }

  private static CompletableFuture<Void> pass() {
    return CompletableFuture.completedFuture(null);
  }

  private static boolean takesEntries(RaftNode node) {
    try {
      return node.monitor().status().lifeCycle().equals("RUNNING");
    } catch (IOException closed) {
      return false;
    }
  }

  private long term() {
    return leader().machine().leadership().term();
  }

  private RaftNode leader() {
    return cluster.node(cluster.leader());
  }
}
