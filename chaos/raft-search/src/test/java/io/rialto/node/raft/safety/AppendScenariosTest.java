package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.ReflectionSupport.invokeMethod;

import io.rialto.node.process.ExitCode;
import io.rialto.ratis.PatchContext;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AppendScenariosTest extends Scenario {

  @Test
  void aResentEntryWaitsForTheFirstCopysFsync() {
    replicate(leader, 0, 1);
    stalledAt("force log_", () -> peers.send(leader.append(2, 2)));

    assertWaitsForTheDisk(peers.send(leader.append(2, 2)));
    assertReached(RareState.DUPLICATE_OF_UNSYNCED_ENTRY);
  }

  @Test
  void anEntryThatAKillLeftUnsyncedIsSyncedBeforeItIsAcknowledged() {
    replicate(leader, 0, 1);
    stalledAt("force log_", () -> peers.send(leader.append(2, 2)));
    node.kill();
    peers.start();

    replicate(leader, 2, 2);

    assertThat(node.durable().last()).isEqualTo(leader.at(2));
  }

  @Test
  void newSegmentsSurviveAPowerCut() {
    replicate(leader, 0, 30);

    node.cutPower();

    assertThat(node.durable().last()).isEqualTo(leader.at(30));
  }

  @Test
  void aResentReplacementWaitsForTheTruncationAndItsOwnFsync() {
    replicate(leader, 0, 5);
    ScriptedLeader successor = leader.successor(2, 1);
    stalledAt("truncate log_", () -> peers.send(successor.append(2, 2)));

    assertWaitsForTheDisk(peers.send(successor.append(2, 2)));
    assertReached(RareState.TRUNCATION);
  }

  private void evictSegmentOf(long index) throws ReflectiveOperationException {
    Object log = node.server().getRaftLog();
    Object cache = Host.field(log, "cache").get(log);
    Method find = cache.getClass().getDeclaredMethod("getSegment", long.class);
    Object segment = invokeMethod(find, cache, index);
    invokeMethod(segment.getClass().getDeclaredMethod("evictCache"), segment);
  }

  @Test
  void anEntryIsAppliedAlthoughItsSegmentIsBeingTruncated() throws Exception {
    replicate(leader.writeUpTo(60), 0, 60);
    CompletableFuture<Void> mayApply = new CompletableFuture<>();
    node.raft().machine().onApplied(result -> mayApply.join());
    leader.commitIndex = 40;
    replicate(leader, 60, 60);
    ScriptedLeader successor = leader.successor(2, 40);
    CompletableFuture<Boolean> reply =
        stalledAt("truncate log_", () -> peers.send(successor.append(41, 41)));
    evictSegmentOf(40);

    mayApply.complete(null);

    assertThat(trace.awaitAtMost(TOO_EARLY.multipliedBy(5), node::hasHalted)).isFalse();
    assertWaitsForTheDisk(reply);
    trace.await("it has applied them all", () -> node.raft().monitor().appliedIndex() == 40);
  }

  /** As a leader it would count the truncated entries' flush index as its own copy of new ones. */
  @Test
  void aNodeStandsForNoElectionDuringATruncation() {
    replicate(leader, 0, 5);
    ScriptedLeader successor = leader.successor(2, 1);
    stalledAt("truncate log_", () -> peers.send(successor.append(2, 2)));

    Thread election =
        new Thread(
            new FutureTask<>(
                () ->
                    node.server()
                        .getRaftServer()
                        .startLeaderElection(successor.transferLeadership(2))));
    election.start();

    trace.await(
        "the call waits or ends",
        () -> election.getState() == Thread.State.BLOCKED || !election.isAlive());
    assertThat(node.server().getInfo().isFollower()).isTrue();
    node.disk.resume();
    peers.awaitVoteRequests();
  }

  @Test
  void aFailedTruncationHaltsTheNode() {
    replicate(leader, 0, 20);
    node.disk.failOnce("delete.* log_");

    peers.send(leader.successor(2, 1).append(2, 2));

    trace.await("n1 halts", node::hasHalted);
    assertThat(trace.lines()).anyMatch(line -> line.contains("n1 halts with LOG"));
    assertReached(RareState.HALT_AFTER_FAILED_WRITE);
  }

  @Tag("full")
  @Test
  void aCrashAtAnyStepOfATruncationLeavesALogThatOpens() {
    crashAtEveryStep(
        "delete.* log_",
        deposed -> {
          int first = deposed.lastIndex() + 1;
          replicate(deposed.writeUpTo(first + 12), first, first + 12);
          return () -> peers.send(leader.append(first, first));
        });
  }

  /** A power cut could otherwise keep a later change without an earlier one, and leave a gap. */
  @Test
  void eachSegmentIsRenamedOrDeletedDurablyBeforeTheNextChange() {
    replicate(leader, 0, 30);
    replicate(leader.successor(2, 1), 2, 2);

    String operations = String.join("\n", node.disk.operations());
    assertThat(operations)
        .contains("move log_", "deleteIfExists log_")
        .doesNotContainPattern("(move|delete\\w*) log_.*\n(?!force current)");
  }

  @Test
  void aLateRequestKeepsALaterConfiguration() {
    replicate(leader.configure(4), 0, 31);

    replicate(leader, 30, 30);

    assertThat(voters()).isEqualTo(4);
  }

  @Test
  void aRequestThatTruncatesKeepsItsOwnConfiguration() {
    replicate(leader, 0, 5);

    replicate(leader.successor(2, 1).configure(4), 2, 3);

    assertThat(voters()).isEqualTo(4);
  }

  @Test
  void anAppliedConfigurationIsDurable() {
    peers.bringUpToDate(leader.configure(4));

    assertThat(node.durable().storedConfiguration()).isEqualTo(leader.log.get(31));
  }

  @Test
  void aNodeHaltsIfRatisIgnoresAConfiguration() {
    replicate(leader, 0, 30);
    node.expectHalt(ExitCode.ENGINE);

    node.server().getRaftLog().appendEntry(leader.configure(4).log.get(31));

    trace.await("n1 halts", node::hasHalted);
    assertThat(trace.lines()).anyMatch(line -> line.contains("entry 31 is a newer configuration"));
  }

  @Test
  void aNodeWithholdsAnAcknowledgementBeyondItsFsyncAndHalts() throws IOException {
    replicate(leader, 0, 5);
    node.expectHalt(ExitCode.ENGINE);
    PatchContext.of(node.server()).listener().synced(4);

    CompletableFuture<Boolean> reply = peers.send(leader.append(5, 5));

    trace.await("n1 halts or answers", () -> node.hasHalted() || reply.isDone());
    assertThat(reply).isNotDone();
  }

  @Test
  void ofTwoLeadersAtOnceTheLaterOnesEntryStays() {
    for (long term = 2; term < 60; term += 2) {
      CompletableFuture<Boolean> older = peers.send(leader.successor(term, -1).append(0, 0));
      replicate(leader.successor(term + 1, -1), 0, 0);
      peers.succeeds(older);

      assertThat(node.durable().last()).isEqualTo(TermIndex.valueOf(term + 1, 0));
    }
  }

  /** The first leader of a new cluster is deposed before its first entry reaches a quorum. */
  @Test
  void aHeartbeatWithoutAPreviousEntryCommitsNothing() {
    replicate(leader, 0, 0);
    ScriptedLeader successor = leader.successor(2, -1);
    successor.commitIndex = 0;

    replicate(successor, 0, -1);

    replicate(successor, 0, 0);
  }

  @Test
  void aRequestForASnapshotReturnsWhileATruncationWaitsForTheDisk() {
    leader.commitIndex = 3;
    replicate(leader, 0, 5);
    trace.await("n1 has applied them", () -> node.raft().monitor().appliedIndex() == 3);
    ScriptedLeader successor = leader.successor(2, 3);
    CompletableFuture<Boolean> reply =
        stalledAt("truncate log_", () -> peers.send(successor.append(4, 4)));

    CompletableFuture<Long> snapshot = node.raft().storage().takeSnapshot();

    assertWaitsForTheDisk(reply);
    assertThat(snapshot.join()).isEqualTo(3);
  }

  @Test
  void anEntryThatIsCommittedElsewhereDuringItsTruncationIsWrittenAgain() {
    replicate(leader, 0, 5);
    ScriptedLeader second = leader.successor(2, 3);
    stalledAt("truncate log_", () -> peers.send(second.append(4, 4)));
    ScriptedLeader third = leader.successor(3, 5);
    third.commitIndex = 6;

    assertWaitsForTheDisk(peers.send(third.append(4, 6)));

    assertReached(RareState.TRUNCATION);
    assertThat(node.durable().holds(leader.at(5))).isTrue();
  }

  @Test
  void aNodeThatHasNoConfigurationYetRestartsWithOtherMembers() {
    node.kill();

    peers.startWith(4);

    assertThat(voters()).isEqualTo(4);
  }
}
