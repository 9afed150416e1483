package io.rialto.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.chaos.report.RunReport.LeaderTerm;
import org.junit.jupiter.api.Test;

class LeaderTermsTest {

  private final LeaderTerms leaderTerms = new LeaderTerms();

  @Test
  void aLeaderThatIsSeenAgainLeadsOn() {
    leaderTerms.seen("n1", 1, 100);
    leaderTerms.seen("n1", 1, 900);

    assertThat(leaderTerms.all()).containsExactly(new LeaderTerm("n1", 1, 100, 900));
    assertThat(leaderTerms.changes()).isZero();
  }

  @Test
  void aLeaderThatSucceedsItselfWinsAnElectionButIsNoChange() {
    leaderTerms.seen("n1", 1, 100);
    leaderTerms.seen("n2", 2, 500);
    leaderTerms.seen("n2", 4, 700);

    assertThat(leaderTerms.all()).map(LeaderTerm::term).containsExactly(1L, 2L, 4L);
    assertThat(leaderTerms.changes()).as("n2 succeeding n2 is no change").isEqualTo(1);
    assertThat(leaderTerms.elections()).isEqualTo(2);
    assertThat(leaderTerms.latest()).map(LeaderTerm::node).contains("n2");
  }

  @Test
  void anOldLeaderThatDoesNotKnowYetDoesNotCount() {
    leaderTerms.seen("n1", 1, 100);
    leaderTerms.seen("n2", 2, 500);
    leaderTerms.seen("n1", 1, 600);

    assertThat(leaderTerms.latest()).map(LeaderTerm::node).contains("n2");
    assertThat(leaderTerms.changes()).isEqualTo(1);
  }
}
