package io.rialto.node.raft;

import static io.rialto.node.raft.InProcessCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.ratis.RaftSettings.UpkeepSettings;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.log.LogEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.util.ExitUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Real nodes whose Ratis server refuses entries for longer than a leader may. */
@Tag("full")
@Tag("suite-cluster")
@Execution(ExecutionMode.CONCURRENT)
class RefusingLeaderTest {
  private static final Duration TOO_LONG = Duration.ofMillis(RaftLimits.REFUSED_MILLIS_MAX + 3_000);

  /** So that a busy host causes no election of its own. */
  private static final RaftSettings PATIENT =
      new RaftSettings(
          Duration.ofSeconds(5), Duration.ofSeconds(10), 1_000, 1 << 20, UpkeepSettings.standard());

  @BeforeAll
  static void neverExitTheTest() {
    ExitUtils.disableSystemExit();
  }

  @Test
  void aLeaderThatCannotAppendStepsDownAndTheClusterServesAgain(@TempDir Path directory) {
    try (InProcessCluster cluster = InProcessCluster.withOneCandidate(directory, PATIENT)) {
      RaftNode leader = ready(cluster);
      long term = leader.machine().leadership().term();
      LogEntry entry = InProcessCluster.addition(leader, "alice", "refused");
      long startNanos = System.nanoTime();
      useUpPermits(leader);

      await()
          .atMost(PATIENCE)
          .until(
              () -> {
                assertThat(leader.machine().submit(entry, term)).isCompletedExceptionally();
                return !leadsIn(leader, term);
              });

      assertThat(Duration.ofNanos(System.nanoTime() - startNanos).toMillis())
          .isGreaterThanOrEqualTo(RaftLimits.REFUSED_MILLIS_MAX);
      assertThat(cluster.add("alice", "after").results()).hasSize(1);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  void aSoleVoterStays(@TempDir Path directory) {
    try (InProcessCluster cluster =
        InProcessCluster.lone(
            directory, RaftSettings.standard(), new HostedTrading(MachineLimits.standard()))) {
      RaftNode leader = ready(cluster);
      long term = leader.machine().leadership().term();
      useUpPermits(leader);

      assertStays(leader, term, () -> assertThat(isRefused(leader, term)).isTrue());
    }
  }

  @Test
  void aLeaderThatKeepsEntriesOfAnotherTermOutStays(@TempDir Path directory) {
    try (InProcessCluster cluster = InProcessCluster.withOneCandidate(directory, PATIENT)) {
      RaftNode leader = ready(cluster);
      long term = leader.machine().leadership().term();

      assertStays(leader, term, () -> assertThat(isRefused(leader, term - 1)).isTrue());
    }
  }

  @Test
  void aLeaderStaysThroughOneTransferAfterAnotherToADeadVoter(@TempDir Path directory) {
    try (InProcessCluster cluster = InProcessCluster.withOneCandidate(directory, PATIENT)) {
      ready(cluster);
      String dead = cluster.follower();
      cluster.stop(dead);
      RaftNode leader = ready(cluster);
      long term = leader.machine().leadership().term();
      // Refused between the transfers too, so that no accepted entry starts the count again.
      useUpPermits(leader);
      AtomicReference<CompletableFuture<Void>> transfer =
          new AtomicReference<>(CompletableFuture.completedFuture(null));

      assertStays(
          leader,
          term,
          () -> {
            if (transfer.get().isDone()) {
              transfer.set(leader.leader().transferLeadership(dead));
            }
            assertThat(isRefused(leader, term)).isTrue();
          });
    }
  }

  private static RaftNode ready(InProcessCluster cluster) {
    cluster.add("alice", "with " + cluster.ids().size());
    return cluster.node(cluster.leader());
  }

  /**
   * Ratis keeps the permit of each entry that the state machine refuses (RATIS-2722), and without
   * permits it refuses every entry until the term ends.
   */
  private static void useUpPermits(RaftNode leader) {
    long term = leader.machine().leadership().term();
    for (int i = 0; i < 512; i++) {
      assertThat(isRefused(leader, term - 1)).isTrue();
    }
    assertThat(isRefused(leader, term)).isTrue();
  }

  private static void assertStays(RaftNode leader, long term, Runnable refusal) {
    long endNanos = System.nanoTime() + TOO_LONG.toNanos();
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              refusal.run();
              assertThat(leadsIn(leader, term)).isTrue();
              return System.nanoTime() - endNanos > 0;
            });
  }

  private static boolean leadsIn(RaftNode node, long term) {
    Leadership now = node.machine().leadership();
    return now.leading() && now.term() == term;
  }

  private static boolean isRefused(RaftNode leader, long term) {
    LogEntry entry = InProcessCluster.addition(leader, "alice", "refused");
    return leader.machine().submit(entry, term).isCompletedExceptionally();
  }
}
