package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.raft.ratis.LogSegment;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SnapshotScenariosTest extends Scenario {

  @Test
  void anAcknowledgedSnapshotSurvivesAPowerCutWithItsConfiguration() {
    replicate(leader.configure(4), 0, 1);

    assertThat(peers.succeeds(peers.send(leader.snapshot(31)))).isTrue();
    node.cutPower();
    peers.start();

    assertThat(node.durable().snapshot()).isEqualTo(leader.at(31));
    assertThat(voters()).isEqualTo(4);
    assertReached(RareState.SNAPSHOT_INSTALLED);
  }

  @Test
  void aSnapshotCountsInVotesBeforeTheStateMachineHasLoadedIt() {
    replicate(leader, 0, 9);
    node.disk.stall("force 1_30$");
    // The state machine syncs the directory a second time as it loads the snapshot.
    node.disk.spare(1);
    assertThat(peers.succeeds(peers.send(leader.snapshot(30)))).isTrue();
    trace.await("the state machine is loading", node.disk::isStalled);

    assertThat(votesFor("n3", 2, leader.at(5))).isFalse();
  }

  @Test
  void aKillBeforeTheOldLogIsPurgedLeavesANodeThatVotesAndAppendsByTheSnapshot() {
    replicate(leader, 0, 1);
    stalledAt("move log_", () -> peers.send(leader.snapshot(30)));
    node.kill();
    peers.start();

    assertThat(votesFor("n3", 2, leader.at(10))).isFalse();
    peers.bringUpToDate(leader.successor(3, 30));
    assertReached(RareState.START_WITH_LOG_BEHIND_SNAPSHOT);
  }

  /** The stored configuration then has the index of one in the deposed leader's log. */
  @Tag("full")
  @Test
  void aCrashAtAnyStepOfAnInstallLeavesANodeThatCatchesUp() {
    crashAtEveryStep(
        "force CURRENT$",
        deposed -> {
          int first = deposed.lastIndex() + 1;
          replicate(deposed.configure(4).writeUpTo(first + 4), first, first + 4);
          return () -> peers.send(leader.writeUpTo(first + 2).snapshot(first + 2));
        });
  }

  @Test
  void aSnapshotInsideAMatchingLogLosesNoEntry() {
    replicate(leader, 0, 9);

    install(leader, 5);

    replicate(leader, 10, 10);
    assertThat(node.durable().log()).hasSize(11);
    assertReached(RareState.SNAPSHOT_SKIPPED);
  }

  @Test
  void aSnapshotInsideADeposedLeadersLogLeavesNoneOfItsEntriesOrConfigurations() {
    replicate(leader.configure(4), 0, 31);
    ScriptedLeader successor = leader.successor(2, 1).writeUpTo(7);

    install(successor, 5);

    assertThat(voters()).isEqualTo(3);
    replicate(successor, 6, 7);
    assertThat(node.durable().log().values())
        .containsExactlyElementsOf(successor.log.subList(6, 8));
  }

  /** The writer skips the fsync of an entry that has another queued behind it. */
  @Test
  void anEntryAtAnIndexThatWasFlushedBeforeATruncationWaitsForItsFsync() {
    replicate(leader, 0, 30);
    ScriptedLeader successor = leader.successor(2, 1).writeUpTo(7);
    install(successor, 5);
    CompletableFuture<Boolean> first =
        stalledAt("force log_", () -> peers.send(successor.append(6, 6)));
    trace.await("entry 6 is queued", () -> node.raft().machine().lastLogIndex() == 6);
    peers.send(successor.append(7, 7));
    trace.await("entry 7 is queued", () -> node.raft().machine().lastLogIndex() == 7);

    assertWaitsForTheDisk(first);
  }

  @Test
  void aDeposedLeadersChunkChangesNoConfiguration() {
    replicate(leader.successor(2, 5).configure(4), 0, 7);

    assertThat(peers.succeeds(peers.send(leader.snapshot(5)))).isFalse();

    assertThat(voters()).isEqualTo(4);
    assertReached(RareState.CHUNK_OF_DEPOSED_LEADER);
  }

  @Test
  void aConfigurationAheadOfTheSnapshotStaysWhileTheLogCatchesUp() {
    leader.configure(4).commitIndex = 31;
    install(leader, 5);

    replicate(leader, 6, 10);

    assertThat(voters()).isEqualTo(4);
  }

  @Test
  void anOwnSnapshotThatAKillLeftUnsyncedIsSyncedAtStartup() {
    peers.bringUpToDate(leader);
    stalledAt("force sm", () -> node.raft().storage().takeSnapshot().thenApply(index -> true));
    node.kill();

    peers.start();

    assertThat(node.durable().snapshot()).isEqualTo(leader.at(31));
  }

  /** Ratis takes a follower to have a snapshot at index 0 until it has sent it one. */
  @Test
  void aLeaderThatHasPurgedOnlyEntry0SendsASnapshotToAFollowerThatEndsThere() {
    replicate(leader, 0, 0);
    ScriptedLeader successor = leader.successor(2, 0);
    var unanchored = successor.append(1, 1).toBuilder().clearPreviousLog().build();
    assertThat(peers.succeeds(peers.send(unanchored)))
        .as("a follower accepts entry 1 without the previous one")
        .isFalse();
    peers.bringUpToDate(successor);
    node.raft().storage().takeSnapshot().join();
    trace.await("entry 0 is purged", () -> node.server().getRaftLog().getStartIndex() == 1);
    CompletableFuture<Message> request = peers.lagAt(0);

    assertThat(peers.succeeds(peers.send(successor.transferLeadership(2)))).isTrue();
    peers.awaitVoteRequests();
    peers.grantVotes();

    trace.await("n1 sends what a follower lacks", request::isDone);
    assertThat(request.join()).isInstanceOf(InstallSnapshotRequestProto.class);
  }

  @Test
  void twoTransfersAreNotMixed() {
    List<InstallSnapshotRequestProto> abandoned = leader.snapshot(5);
    assertThat(peers.succeeds(peers.send(leader.snapshot(5).subList(0, 1)))).isTrue();

    assertThat(peers.succeeds(peers.send(abandoned.subList(1, abandoned.size())))).isFalse();

    install(leader, 5);
  }

  @Test
  void anInstallDiscardsNoQueuedPurge() throws IOException {
    replicate(leader, 0, 20);
    assertThat(peers.succeeds(stalledAt("move log_", () -> peers.send(leader.snapshot(25)))))
        .isTrue();
    trace.await("the first snapshot is in use", () -> node.raft().monitor().appliedIndex() == 25);
    install(leader, 29);
    node.disk.resume();

    replicate(leader, 30, 30);

    assertThat(LogSegment.in(node.group().resolve("current")))
        .extracting(LogSegment::start)
        .containsExactly(30L);
  }
}
