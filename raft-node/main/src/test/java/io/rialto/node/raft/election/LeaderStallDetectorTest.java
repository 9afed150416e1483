package io.rialto.node.raft.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.ratis.RaftSettings;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.ExitUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaderStallDetectorTest {
  private static final int MANY = 20;

  private final LeaderStallDetector watch = new LeaderStallDetector();
  private boolean stalled;
  private long rules;
  private long nowNanos;

  @BeforeAll
  static void neverExitTheTest() {
    ExitUtils.disableSystemExit();
  }

  @Tag("full")
  @Test
  void aLeaderWhoseApplyThreadIsHeldGivesLeadershipUpAndCatchesUpLater(@TempDir Path directory)
      throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, RaftSettings.standard())) {
      cluster.awaitAgreementAt(cluster.add("alice", "before").index());
      String held = cluster.leader();
      cluster.hold(held);
      try {
        cluster.tick();
        await()
            .atMost(InProcessCluster.PATIENCE)
            .until(
                () ->
                    cluster.ids().stream()
                        .filter(id -> !id.equals(held))
                        .anyMatch(id -> cluster.node(id).machine().leadership().leading()));
        assertThat(cluster.add("alice", "after").results()).hasSize(1);
      } finally {
        cluster.release(held);
      }
      cluster.awaitAgreementAt(cluster.add("alice", "later").index());
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  void fiveSecondsWithoutApplyingAreAStall() {
    look(5, true, 8, 7);
    assertThat(stalled).isFalse();
    look(1, true, 8, 7);
    assertThat(stalled).isTrue();
  }

  @Test
  void whoAppliesOrHasNothingToApplyOrFollowsKeepsItsPlace() {
    for (int applied = 1; applied < MANY; applied++) {
      look(1, true, 100, applied);
    }
    look(MANY, true, 100, 100);
    look(MANY, false, 200, 100);
    assertThat(stalled).isFalse();
  }

  @Test
  void aLongEntryIsNoStallUntilOneOfItsRulesHangs() {
    for (rules = 1; rules < MANY; rules++) {
      look(4, true, 9, 7);
    }
    look(5, true, 9, 7);
    assertThat(stalled).isFalse();
    look(1, true, 9, 7);
    assertThat(stalled).isTrue();
  }

  @Test
  void aPauseOfTheWholeProcessIsNoStandstill() {
    look(2, true, 8, 7);
    nowNanos += TimeUnit.MINUTES.toNanos(1);
    look(1, true, 8, 7);
    assertThat(stalled).isFalse();
  }

  private void look(int times, boolean leads, long last, long applied) {
    for (int i = 0; i < times; i++) {
      nowNanos += TimeUnit.SECONDS.toNanos(1);
      stalled |= watch.isStalled(leads, last, applied, rules, nowNanos);
    }
  }
}
