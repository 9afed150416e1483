package io.rialto.node.raft.ratis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerHistoryTest {
  private final PeerHistory history = new PeerHistory("n2", "h:2", 0);

  private Optional<String> failAt(int second) {
    return history.failed("refused", SECONDS.toNanos(second));
  }

  @Test
  void eachLossAndEachReturnIsLoggedOnce() {
    for (int second : new int[] {0, 5}) {
      assertThat(history.reached()).isEmpty();
      assertThat(failAt(second)).isEmpty();
      assertThat(failAt(second + 1)).contains("cannot reach the Raft port of n2 at h:2: refused");
      assertThat(failAt(second + 2)).isEmpty();
      assertThat(history.reached()).contains("the Raft port of n2 at h:2 is reachable again");
      assertThat(history.report(0).getError()).isEmpty();
    }
  }

  @Test
  void oneFailureDecidesNothing() {
    history.reached();

    assertThat(failAt(60)).isEmpty();

    assertThat(history.report(0).getReached()).isFalse();
    assertThat(history.report(0).getError()).isEmpty();
    assertThat(history.reached()).isEmpty();
  }

  @Test
  void aPeerThatWasNeverReachedIsReportedAtOnceAndLoggedAfterItsTimeToStart() {
    assertThat(failAt(17)).isEmpty();
    assertThat(failAt(18)).isEmpty();
    assertThat(failAt(19)).isEmpty();

    assertThat(history.report(SECONDS.toNanos(20)).getError()).isEqualTo("refused");
    assertThat(history.report(SECONDS.toNanos(20)).getErrorAgeMillis()).isEqualTo(2_000);
    assertThat(failAt(20)).isPresent();
  }
}
