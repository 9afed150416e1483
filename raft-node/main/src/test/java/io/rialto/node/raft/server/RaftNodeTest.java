package io.rialto.node.raft.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.process.ExitCode;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.NotReplicatedException;
import io.rialto.node.raft.PresentTerm;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.membership.Removal;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.ratis.RaftSettings.UpkeepSettings;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.store.CheckpointMark;
import io.rialto.node.store.Directories;
import io.rialto.node.store.LiveDirectory;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.util.ExitUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Three real engines on loopback; each test starts its own, because each of them stops some. */
@Execution(ExecutionMode.CONCURRENT)
class RaftNodeTest {
  /** Of this process: whether anybody does is seen by its threads. */
  private static final String SENDING_SNAPSHOTS = "sending snapshots";

  /** Snapshots often, and keeps no log behind them: a node that was away needs one. */
  private static final RaftSettings FREQUENT_SNAPSHOTS =
      new RaftSettings(
          Duration.ofMillis(800),
          Duration.ofMillis(1600),
          0,
          2_048,
          UpkeepSettings.standard().withSnapshotEntries(20));

  @TempDir Path directory;

  @BeforeAll
  static void neverExitTheTest() {
    ExitUtils.disableSystemExit();
  }

  @Tag("P7")
  @Test
  void anOversizedEntryIsRefusedAndTheLeaderStays() throws Exception {
    try (InProcessCluster node = InProcessCluster.lone(directory)) {
      long term = node.submit(1).term();
      Entry oversized = new Entry(0, 0, "n".repeat(1_500_000), 2, List.of(), List.of());

      assertThatThrownBy(() -> node.submit(oversized))
          .cause()
          .isInstanceOfSatisfying(
              NotReplicatedException.class,
              refusal -> assertThat(refusal.mayStillApply()).isFalse());

      String largest = "n".repeat(RatisMachine.RATIS_ENTRY_BYTES_MAX - 16);
      assertThat(node.submit(new Entry(0, 0, largest, 3, List.of(), List.of())).term())
          .isEqualTo(term);
    }
  }

  @Test
  void aRaftClientCanNeitherSubmitAnEntryNorChangeTheConfiguration() throws Exception {
    try (InProcessCluster node = InProcessCluster.lone(directory);
        RaftClient client =
            RaftClient.newBuilder()
                .setProperties(new RaftProperties())
                .setRaftGroup(
                    RaftGroup.valueOf(
                        StoredReplica.groupId(InProcessCluster.LONE_CLUSTER),
                        RaftPeer.newBuilder()
                            .setId(InProcessCluster.LONE_ID)
                            .setAddress(node.only().division().getPeer().getAddress())
                            .build()))
                .setRetryPolicy(RetryPolicies.noRetry())
                .build()) {
      long index = node.submit(1).index();
      RaftPeer changed =
          RaftPeer.newBuilder(node.only().division().getPeer()).setPriority(1).build();

      assertThatThrownBy(() -> client.io().send(Message.valueOf("no entry")))
          .hasStackTraceContaining("UNIMPLEMENTED");
      assertThatThrownBy(() -> client.admin().setConfiguration(List.of(changed)))
          .hasStackTraceContaining("UNIMPLEMENTED");

      assertThat(node.submit(2).index()).isEqualTo(index + 1);
      assertThat(node.halts()).isEmpty();
    }
  }

  @Tag("P7")
  @Test
  void aNodeHaltsWhenRatisClosesUnasked() throws Exception {
    try (InProcessCluster node = InProcessCluster.lone(directory)) {
      node.only().division().close();

      await().until(() -> !node.halts().isEmpty());
      assertThat(node.halts()).first().asString().startsWith("n1: " + ExitCode.ENGINE);
    }
  }

  @Tag("P3")
  @Test
  void everyNodeHasTheSameHashAfterEachEntry() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, RaftSettings.standard())) {
      EntryResult last = null;
      for (int i = 0; i < 20; i++) {
        last = cluster.add("alice", "request-" + i);
        long index = last.index();
        cluster.awaitAgreementAt(index);
        for (RaftNode node : cluster.running()) {
          assertThat(node.monitor().hashAt(index)).isEqualTo(last.hash());
        }
      }
      assertThat(last.results()).hasSize(1);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Tag("P1")
  @Tag("P2")
  @Test
  void leadershipGoesToTheNodeThatIsNamedAndOnlyTheLeaderCanHandItOver() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, RaftSettings.standard())) {
      cluster.awaitAgreementAt(cluster.add("alice", "before").index());
      String heir = cluster.follower();

      cluster.node(cluster.leader()).leader().transferLeadership(heir).get(20, TimeUnit.SECONDS);

      assertThat(cluster.leader()).isEqualTo(heir);
      RaftNode follower = cluster.node(cluster.follower());
      assertThatThrownBy(() -> follower.leader().transferLeadership(heir).get(20, TimeUnit.SECONDS))
          .isInstanceOf(ExecutionException.class);
      cluster.add("alice", "after");
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  void notEvenForceRemovesTheOnlyMember() throws Exception {
    try (InProcessCluster node = InProcessCluster.lone(directory)) {
      Removal removal = node.only().members().checkRemoval(InProcessCluster.LONE_ID, true).get();

      assertThatThrownBy(() -> node.only().members().remove(removal).get())
          .hasMessageContaining("is the only member");
    }
  }

  @Test
  void forceGivesUpTheSpareButNeverTheMajority() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, RaftSettings.standard())) {
      cluster.awaitAgreementAt(cluster.add("alice", "before").index());
      String down = cluster.follower();
      awaitObjection(cluster, down, false, ".*2 answer and 2 are needed: none could fail.*force");
      awaitObjection(cluster, down, true, "");
      String third =
          cluster.ids().stream()
              .filter(id -> !id.equals(down) && !id.equals(cluster.leader()))
              .findFirst()
              .orElseThrow();
      Removal stale = awaitObjection(cluster, third, true, "");

      cluster.stop(down);
      String up = cluster.follower();

      for (boolean isForced : new boolean[] {true, false}) {
        assertThat(check(cluster, up, isForced).objection().orElse(""))
            .contains("1 answers and 2 are needed: it would lose its quorum")
            .doesNotContain("force");
      }
      // Removing a node that is down gives up no spare.
      Removal ofDown = awaitObjection(cluster, down, false, "");
      assertThat(ofDown.heir()).isNotEqualTo(down);

      RaftNode leader = cluster.node(cluster.leader());
      leader.members().remove(ofDown).join();
      // With three members up this was harmless; it must not be applied to other members.
      assertThatThrownBy(() -> leader.members().remove(stale).join())
          .hasMessageContaining("current configuration");
      awaitObjection(cluster, up, false, ".*has 1 node, of which 1 answers and 1 is needed.*");
      String other = cluster.follower();
      cluster.stop(other);
      assertThat(leader.members().checkRemoval(other, true).join().objection().orElse(""))
          .contains("no majority of the 2 members answers");
    }
  }

  private static Removal check(InProcessCluster cluster, String id, boolean isForced) {
    return cluster.node(cluster.leader()).members().checkRemoval(id, isForced).join();
  }

  /** A node that is slow counts as down for that one check. */
  private static Removal awaitObjection(
      InProcessCluster cluster, String id, boolean isForced, String pattern) {
    return await()
        .atMost(InProcessCluster.PATIENCE)
        .until(
            () -> check(cluster, id, isForced),
            removal -> removal.objection().orElse("").matches(pattern));
  }

  @Test
  void aSnapshotIsTakenWhenItIsOrderedThoughNoneIsDue() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, RaftSettings.standard())) {
      long applied = cluster.add("alice", "one").index();
      cluster.awaitAgreementAt(applied);
      for (RaftNode node : cluster.running()) {
        long index = node.storage().takeSnapshot().get(20, TimeUnit.SECONDS);

        assertThat(index).isGreaterThanOrEqualTo(applied);
        assertThat(node.monitor().status().snapshotIndex()).isEqualTo(index);
        assertThat(node.monitor().snapshotFigures().taken()).isEqualTo(1);
      }
    }
  }

  @Test
  void anAcknowledgedCommandSurvivesItsLeaderAndIsAppliedOnceWhenSentAgain() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, RaftSettings.standard())) {
      cluster.awaitAgreementAt(cluster.add("alice", "first").index());
      String deposed = cluster.leader();
      cluster.stop(deposed);

      EntryResult again = cluster.add("alice", "first");
      assertThat(again.results().get(0).duplicate()).isTrue();
      assertThat(cluster.leader()).isNotEqualTo(deposed);
      assertThat(cash(cluster.node(cluster.leader()), "alice")).isEqualTo(100);

      cluster.start(deposed);
      EntryResult second = cluster.add("alice", "second");
      cluster.awaitAgreementAt(second.index());
      assertThat(cash(cluster.node(deposed), "alice")).isEqualTo(200);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  void aNodeThatIsNoLeaderSaysThatTheEntryIsNotInTheLog() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, RaftSettings.standard())) {
      RaftNode follower = cluster.node(cluster.follower());

      assertThatThrownBy(
              () -> PresentTerm.submit(follower.machine(), LogEntry.getDefaultInstance()).get())
          .hasCauseInstanceOf(NotReplicatedException.class)
          .cause()
          .satisfies(e -> assertThat(((NotReplicatedException) e).mayStillApply()).isFalse());
    }
  }

  @Test
  void aLeaderThatStepsDownIsFollowedByATermThatTakesEntries() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, RaftSettings.standard())) {
      cluster.add("alice", "first");
      RaftNode leader = cluster.node(cluster.leader());
      long term = leader.machine().leadership().term();

      leader.leader().stepDown();

      await()
          .atMost(InProcessCluster.PATIENCE)
          .until(() -> cluster.node(cluster.leader()).machine().leadership().term() > term);
      EntryResult second = cluster.add("alice", "second");
      cluster.awaitAgreementAt(second.index());
      assertThat(cash(leader, "alice")).isEqualTo(200);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Tag("P3")
  @Test
  void aReplicaThatDiffersFromTheOthersFindsOutHaltsAndIsMarked() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, RaftSettings.standard())) {
      EntryResult sound = cluster.add("alice", "sound");
      cluster.awaitAgreementAt(sound.index());
      cluster.reportHashes(sound.index());
      assertThat(cluster.halts()).isEmpty();

      String corrupted = cluster.follower();
      cluster.corrupt(corrupted);
      EntryResult differs = cluster.add("alice", "differs");
      cluster.awaitAgreementAt(differs.index());
      cluster.reportHashes(differs.index());

      assertThat(cluster.halts()).singleElement().asString().startsWith(corrupted + ": DIVERGED");
      assertThat(DirectoryMark.diverged(cluster.directoryOf(corrupted)).reason())
          .contains("after entry " + differs.index());
      Path live =
          cluster.directoryOf(corrupted).resolve("live/" + StoredReplica.groupId("test").getUuid());
      assertThat(CheckpointMark.read(new LiveDirectory(live).current()).index())
          .as("the rows that differ are on disk")
          .isGreaterThanOrEqualTo(differs.index());
    }
  }

  @Tag("P1")
  @Tag("P3")
  @Test
  void allNodesRestartFromTheirDisksWithTheSameState() throws Exception {
    AppliedMark before;
    try (InProcessCluster cluster = new InProcessCluster(directory, FREQUENT_SNAPSHOTS)) {
      for (int i = 0; i < 50; i++) {
        cluster.add("alice", "request-" + i);
      }
      before = cluster.node(cluster.leader()).machine().withMachine(Chassis::applied);
    }
    try (InProcessCluster cluster = new InProcessCluster(directory, FREQUENT_SNAPSHOTS)) {
      EntryResult next = cluster.add("alice", "request-50");
      assertThat(next.index()).isGreaterThan(before.index());
      assertThat(cash(cluster.node(cluster.leader()), "alice")).isEqualTo(5_100);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Tag("P1")
  @Tag("P3")
  @ResourceLock(SENDING_SNAPSHOTS)
  @Test
  void aNodeThatWasAwayTooLongForTheLogIsBroughtUpByASnapshot() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, FREQUENT_SNAPSHOTS)) {
      cluster.add("alice", "before");
      String away = cluster.follower();
      cluster.stop(away);
      EntryResult last = addUntilPurged(cluster);
      assertNobodySendsASnapshot();

      cluster.start(away);
      cluster.awaitAgreementAt(last.index());

      assertInstalledSnapshot(cluster, away);
      assertSameState(cluster, away);
    }
  }

  @Tag("P1")
  @Tag("P3")
  @ResourceLock(SENDING_SNAPSHOTS)
  @Test
  void aBlankNodeIsBroughtUpByTheLeadersSnapshot() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, FREQUENT_SNAPSHOTS)) {
      cluster.add("alice", "before");
      String blank = cluster.follower();
      cluster.stop(blank);
      EntryResult last = addUntilPurged(cluster);
      Directories.deleteFully(cluster.directoryOf(blank));

      cluster.start(blank);
      cluster.awaitAgreementAt(last.index());

      assertInstalledSnapshot(cluster, blank);
      assertSameState(cluster, blank);
      // What was installed is a snapshot like any other: the node restarts from it.
      cluster.stop(blank);
      cluster.start(blank);
      EntryResult next = cluster.add("alice", "after-restart");
      cluster.awaitAgreementAt(next.index());
      assertSameState(cluster, blank);
    }
  }

  @Test
  void aRestartedNodeKnowsThatItHasNotCaughtUpAndWhatItsLogSaysOfAuthentication() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, RaftSettings.standard())) {
      cluster.awaitAgreementAt(cluster.add("alice", "before").index());
      String id = cluster.follower();
      assertThat(cluster.node(id).machine().logShowsOpen().join()).as("it started empty").isFalse();
      cluster.stop(id);
      long replayed = cluster.add("alice", "replayed").index();
      long missed = cluster.add("alice", "missed").index();
      cluster.holdFrom(id, missed);
      try {
        cluster.start(id);
        RaftNode node = cluster.node(id);
        await()
            .atMost(InProcessCluster.PATIENCE)
            .until(() -> node.machine().lastLogIndex() >= missed);
        node.machine()
            .whenApplied(replayed)
            .get(InProcessCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(node.machine().hasCaughtUp()).isFalse();
        assertThat(node.monitor().ready()).as("it applies entries, and is still behind").isFalse();
        assertThat(node.machine().logShowsOpen().join()).isTrue();

        LogEntry.Builder closing = LogEntry.newBuilder().setFormatVersion(2).setServer("n1");
        closing.getLifeBuilder().setId(77).setFirstSession(1L << 40);
        closing.addOperationsBuilder().getCloseBuilder().setUser("root").setPassword("hash");
        long closed =
            PresentTerm.submit(cluster.node(cluster.leader()).machine(), closing.build())
                .get()
                .index();
        await()
            .atMost(InProcessCluster.PATIENCE)
            .until(() -> node.machine().lastLogIndex() >= closed);
        assertThat(node.machine().logShowsOpen().join()).isFalse();
      } finally {
        cluster.release(id);
      }
      await().atMost(InProcessCluster.PATIENCE).until(cluster.node(id).monitor()::ready);
    }
  }

  /** The log waits for a while for a node that has just gone. */
  private static EntryResult addUntilPurged(InProcessCluster cluster) throws Exception {
    RaftNode leader = cluster.node(cluster.leader());
    EntryResult last = null;
    for (int i = 0; leader.monitor().status().logStartIndex() <= 100; i++) {
      last = cluster.add("alice", "while-away-" + i);
      assertThat(i).as("entries before the log is purged").isLessThan(20_000);
    }
    return last;
  }

  /** To a node that does not answer it would wait for chunks to time out, and say nothing else. */
  private static void assertNobodySendsASnapshot() {
    await()
        .during(Duration.ofSeconds(2))
        .atMost(InProcessCluster.PATIENCE)
        .until(
            () ->
                Thread.getAllStackTraces().values().stream()
                    .flatMap(Stream::of)
                    .noneMatch(
                        frame ->
                            frame.getClassName().equals(GrpcLogAppender.class.getName())
                                && frame.getMethodName().equals("installSnapshot")));
  }

  private static void assertInstalledSnapshot(InProcessCluster cluster, String id)
      throws IOException {
    // A walk would fail at the temporary folder of a snapshot that the node is taking.
    Path group = Directories.inside(cluster.directoryOf(id).resolve("raft")).get(0);
    assertThat(Directories.inside(group.resolve("sm")))
        .as("the engine leaves a digest beside each file that a leader sent")
        .anyMatch(snapshot -> Files.exists(snapshot.resolve("CURRENT.md5")));
  }

  private static void assertSameState(InProcessCluster cluster, String id) {
    RaftNode leader = cluster.node(cluster.leader());
    RaftNode node = cluster.node(id);
    AppliedMark mark = leader.machine().withMachine(Chassis::applied);
    cluster.awaitAgreementAt(mark.index());
    await()
        .atMost(InProcessCluster.PATIENCE)
        .untilAsserted(
            () ->
                assertThat(node.machine().withMachine(Chassis::applied).hash())
                    .isEqualTo(leader.machine().withMachine(Chassis::applied).hash()));
    assertThat(cash(node, "alice")).isEqualTo(cash(leader, "alice"));
    assertThat(Files.isDirectory(cluster.directoryOf(id).resolve("live"))).isTrue();
    assertThat(cluster.halts()).isEmpty();
  }

  private static long cash(RaftNode node, String user) {
    try (StateView view = node.machine().view()) {
      return AccountReader.summary(view, user).cashCents();
    }
  }
}
