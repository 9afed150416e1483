package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.files.DurableFiles;
import io.rialto.node.directory.Floor;
import io.rialto.node.offline.NodeDisk;
import io.rialto.node.process.ExitCode;
import io.rialto.node.raft.ratis.LogSegment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Directed tests of real clusters. Each ends by checking every acknowledged deposit. */
@Tag("P1")
@Tag("full")
class ClusterScenariosTest {
  /** Several election timeouts. */
  private static final Duration LONG_ENOUGH_TO_ELECT = Duration.ofSeconds(2);

  private TestCluster cluster;
  private TestNode leader;
  private TestNode follower;
  private TestNode lagging;

  @AfterEach
  void stop() {
    cluster.trace.lines().forEach(System.out::println);
    cluster.close();
  }

  private void commitOnTwoOfThree() throws IOException {
    cluster = new TestCluster(3);
    leader = cluster.awaitLeader();
    lagging = another();
    lagging.kill();
    cluster.commit();
    leader = cluster.awaitLeader();
    follower = another();
  }

  private TestNode another() {
    return cluster.running().stream()
        .filter(node -> !node.equals(leader))
        .findFirst()
        .orElseThrow();
  }

  private void loseLeaderAndFollowersTail(Host.Damage damage) throws IOException {
    commitOnTwoOfThree();
    leader.kill();
    follower.damage(damage);
    lagging.start();
    follower.start();
    cluster.trace.await(
        "the follower names the node it waits for",
        () ->
            follower
                .raft()
                .storage()
                .voteFloor()
                .waits(follower.id)
                .orElseThrow()
                .contains("--risk-data-loss-without " + leader.id + ","));
  }

  @ParameterizedTest
  @EnumSource(names = {"FLIPPED_BIT", "MISSING_SEGMENT"})
  void theClusterWaitsForTheOnlyIntactCopyOfADeposit(Host.Damage damage) throws IOException {
    loseLeaderAndFollowersTail(damage);

    assertThat(cluster.trace.awaitAtMost(LONG_ENOUGH_TO_ELECT, () -> cluster.leader().isPresent()))
        .isFalse();

    leader.start();
    cluster.checkDeposits();
  }

  @Test
  void theOverrideElectsTheMostCompleteLogThatIsLeft() throws IOException {
    commitOnTwoOfThree();
    leader.raft().storage().takeSnapshot().join();
    leader.kill();
    follower.damage(
        "the loss of all segments",
        () -> {
          for (var segment : LogSegment.in(follower.group().resolve("current"))) {
            DurableFiles.delete(segment.file());
          }
        });
    leader.start();
    follower.start();

    follower.raft().storage().voteFloor().riskDataLossWithout(Set.of(lagging.id));

    cluster.checkDeposits();
  }

  @Test
  void aLeaderCompletesADamagedLogWhileAVoterIsDown() throws IOException {
    cluster = new TestCluster(5);
    leader = cluster.awaitLeader();
    another().kill();
    follower = another();

    follower.damage(Host.Damage.FLIPPED_BIT);
    follower.start();

    cluster.checkDeposits();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void afterAPowerCutThatTearsEveryTailTheClusterStartsByItself(int size) throws IOException {
    cluster = new TestCluster(size);
    List<TestNode> nodes = cluster.running();
    nodes.forEach(TestNode::cutPower);

    nodes.forEach(node -> node.damage(Host.Damage.HALF_AN_ENTRY_MORE));
    nodes.forEach(TestNode::start);

    cluster.checkDeposits();
  }

  @ParameterizedTest
  @EnumSource(names = {"FLIPPED_BIT", "MISSING_SEGMENT"})
  void aSingleNodeDoesNotStartWithoutAnFsyncedEntry(Host.Damage damage) throws IOException {
    cluster = new TestCluster(1);
    TestNode node = cluster.awaitLeader();
    node.damage(damage);
    node.expectHalt(ExitCode.LOG_DAMAGED);

    assertThat(
            NodeDisk.read(node.disk.directory(), cluster.testbed.directory)
                .orElseThrow()
                .history()
                .damage())
        .singleElement()
        .asString()
        .contains("lost fsynced entries: ");
    node.start();

    assertThat(node.hasHalted()).isTrue();
  }

  @Test
  void aNewLeaderBecomesReadyAlthoughTheRepliesToItsFirstEntryAreLost() throws IOException {
    cluster = new TestCluster(3);
    leader = cluster.awaitLeader();
    long term = leader.durable().term();
    cluster.testbed.network.loseAcknowledgements();
    leader.raft().leader().stepDown();
    cluster.trace.await(
        "all have the next leader's first entry",
        () -> cluster.running().stream().allMatch(node -> node.durable().last().getTerm() > term));
    assertThat(cluster.trace.awaitAtMost(Scenario.TOO_EARLY, () -> cluster.leader().isPresent()))
        .isFalse();

    cluster.testbed.network.heal();

    cluster.checkDeposits();
  }

  @Test
  void theOnlyOtherVoterIsElectedWithTheVoteOfAnEmptyLog() throws IOException {
    cluster = new TestCluster(2);
    leader = cluster.awaitLeader();
    follower = another();
    follower.wipe();
    // No restart: Ratis discards such a vote only while the candidate knows of a commit.
    cluster.trace.await("the leader steps down", () -> !leader.server().getInfo().isLeader());
    TermIndex last = leader.durable().last();

    follower.setFloor(new Floor(last.getTerm(), last.getIndex(), leader.durable().term()));
    follower.start();

    cluster.checkDeposits();
  }

  @Test
  void aWipedNodeAndANewcomerGetASnapshotWithACommittedConfiguration() throws IOException {
    commitOnTwoOfThree();
    lagging.wipe();
    // Only closed segments are purged, and only some time after the snapshot.
    cluster.trace.await(
        "no log is complete any more",
        () -> {
          cluster.commit();
          cluster.running().forEach(node -> node.raft().storage().takeSnapshot().join());
          return cluster.running().stream()
              .allMatch(node -> node.server().getRaftLog().getStartIndex() > 0);
        });
    lagging.setFloor(cluster.commitBarrier());
    lagging.start();
    TestNode newcomer = cluster.startNewcomer();

    cluster.trace.await(
        "n4 is a voter",
        () ->
            cluster.succeeds(leading -> cluster.admit(newcomer, leading))
                && newcomer.server().getRaftConf().getCurrentPeers().size() == 4);

    cluster.checkDeposits();
    assertThat(cluster.trace.reached())
        .containsKeys(
            RareState.WIPED_DISK, RareState.JOINT_CONFIGURATION, RareState.SNAPSHOT_INSTALLED);
  }
}
