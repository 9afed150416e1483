package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.directory.Floor;
import java.nio.file.Path;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One node returns empty, and has a floor. */
@Tag("P1")
@Tag("full")
class FloorScenariosTest extends Scenario {

  private void returnEmpty(TermIndex barrier) {
    node.wipe();
    node.setFloor(Floor.at(barrier.getTerm(), barrier.getIndex()));
    peers.start();
  }

  private Path mark() {
    return node.disk.directory().resolve("LOG_INCOMPLETE");
  }

  @Test
  void itVotesOnlyForALogThatReachesTheBarrierAlsoAfterAPowerCut() {
    ScriptedLeader successor = leader.successor(2, 10).configure(5).writeUpTo(20);
    returnEmpty(successor.at(20));
    assertThat(votesFor("n3", 3, leader.at(30))).isFalse();

    node.cutPower();
    peers.start();

    assertThat(votesFor("n3", 4, leader.at(30))).isFalse();
    assertThat(votesFor("n3", 5, successor.at(19))).isFalse();
    assertThat(votesFor("n4", 6, successor.at(20))).isTrue();
    assertThat(node.raft().storage().voteFloor().waits("n1").orElseThrow())
        .contains("n1 started empty", "up to entry 20");
  }

  @Test
  void itFollowsNoLeaderOfAnEarlierTerm() throws Exception {
    ScriptedLeader successor = leader.successor(2, 10).writeUpTo(20);
    returnEmpty(successor.at(20));

    assertThat(peers.succeeds(peers.send(leader.append(0, 30)))).isFalse();
    assertThat(peers.succeeds(peers.send(leader.snapshot(30)))).isFalse();

    replicate(successor, 0, 20);
    trace.await("its log is complete", () -> !node.hasIncompleteLog());
    assertThat(mark()).doesNotExist();
    assertThat(node.raft().storage().log().proves(2, 20)).isTrue();
  }

  @Test
  void itStartsInTheTermThatTheOtherVoterHasReached() {
    node.wipe();
    node.setFloor(new Floor(1, 30, 4));
    peers.start();

    assertThat(node.durable().term()).isEqualTo(4);
    assertThat(votesFor("n2", 3, leader.at(30))).isFalse();
  }

  /** Entry 31 makes n1 the only voter, and entry 34 adds the others again. */
  private void catchUpToWhereItWasTheOnlyVoter() {
    leader.configure(1).writeUpTo(33).configure(3).writeUpTo(40);
    returnEmpty(leader.at(40));
    replicate(leader, 0, 33);
    assertThat(voters()).isOne();
  }

  @Test
  void aFounderDoesNotElectItselfWhileItsLogNamesNobodyElse() {
    catchUpToWhereItWasTheOnlyVoter();

    peers.succeeds(peers.send(leader.transferLeadership(33)));
    assertThat(node.server().getInfo().isFollower()).isTrue();

    replicate(leader, 34, 40);
    trace.await("its log is complete", () -> !node.hasIncompleteLog());
    assertThat(peers.succeeds(peers.send(leader.transferLeadership(40)))).isTrue();
    peers.awaitVoteRequests();
  }

  @Test
  void aTornTailDoesNotLowerTheFloorOfANodeThatStartedEmpty() {
    catchUpToWhereItWasTheOnlyVoter();
    node.damage(Host.Damage.FLIPPED_BIT);
    peers.start();
    node.cutPower();
    peers.start();

    // It has asked all the voters that it knows, which is none.
    assertThat(trace.awaitAtMost(TOO_EARLY.multipliedBy(3), () -> !node.hasIncompleteLog()))
        .isFalse();
    assertThat(votesFor("n2", 2, leader.at(39))).isFalse();
    assertThat(votesFor("n2", 3, leader.at(40))).isTrue();
    assertThat(mark()).content().contains("needs entry 40 of term 1");
  }

  @Test
  void neitherALogNorASnapshotOfAnotherHistoryProvesTheBarrier() throws Exception {
    returnEmpty(leader.at(20));
    ScriptedLeader stale = leader.successor(2, 10).writeUpTo(25);

    replicate(stale, 0, 22);
    assertThat(node.raft().storage().log().proves(1, 20)).isFalse();
    install(stale, 25);
    assertThat(node.raft().storage().log().proves(1, 24)).isFalse();
    assertThat(node.raft().storage().log().proves(2, 24)).isTrue();
    assertThat(node.raft().storage().log().proves(2, 26)).isFalse();
  }

  @Test
  void itsTailIsNotCompleteBelowTheFloorAndNamesTheVotersOfUncommittedEntries() throws Exception {
    leader.configure(2);
    returnEmpty(leader.at(31));
    assertThat(node.raft().monitor().isBlank()).isFalse();
    replicate(leader, 0, 30);
    assertThat(node.raft().monitor().status().tail().getComplete()).isFalse();

    replicate(leader, 31, 31);
    trace.await("its log is complete", () -> !node.hasIncompleteLog());

    var tail = node.raft().monitor().status().tail();
    assertThat(tail.getComplete()).isTrue();
    assertThat(TermIndex.valueOf(tail.getTerm(), tail.getLogIndex())).isEqualTo(leader.at(31));
    assertThat(tail.getVotersList()).containsExactly("n1", "n2");
  }
}
