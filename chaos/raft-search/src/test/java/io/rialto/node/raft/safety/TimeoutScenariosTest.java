package io.rialto.node.raft.safety;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Scenarios in which the node's own election timer fires. */
class TimeoutScenariosTest extends Scenario {

  @Override
  Duration electionTimeout() {
    return Duration.ofMillis(200);
  }

  /**
   * Otherwise the candidate's own vote can replace the later one, in memory or on disk. The term in
   * memory shows whether the request waits; on disk, the file's own lock would hide that here.
   */
  @Test
  void aVoteForAnotherWaitsUntilTheCandidatesOwnIsWritten() {
    node.disk.stallOnce("move");
    trace.await(
        "n1 wins a pre-vote and votes for itself",
        () -> {
          peers.grantVotes();
          return node.disk.isStalled();
        });

    CompletableFuture<Boolean> vote = peers.requestVote("n2", 7, leader.at(0));

    assertThat(trace.awaitAtMost(TOO_EARLY, () -> node.server().getInfo().getCurrentTerm() == 7))
        .isFalse();
    assertWaitsForTheDisk(vote);
    assertThat(node.durable().term()).isGreaterThanOrEqualTo(7);
  }

  @Test
  void aFollowerStandsForElectionAfterAChunkOutOfOrder() {
    assertThat(peers.succeeds(peers.send(leader.snapshot(5).subList(1, 2)))).isFalse();

    trace.await("n1 is a candidate", () -> node.server().getInfo().isCandidate());
  }
}
