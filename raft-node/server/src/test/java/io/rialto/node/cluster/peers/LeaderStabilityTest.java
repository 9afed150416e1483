package io.rialto.node.cluster.peers;

import static io.rialto.node.clock.ClockLimits.SILENCE_MILLIS_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.clock.NodeClock;
import io.rialto.node.raft.Leadership;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaderStabilityTest {
  private static final Leadership LEADING = new Leadership(true, 3, "n1");
  private static final Leadership FOLLOWING = new Leadership(false, 3, "n2");

  private long nowMillis = -5_000;
  private final NodeClock clock =
      new NodeClock() {
        @Override
        public long millis() {
          throw new AssertionError("the wall clock may be set at any moment");
        }

        @Override
        public long nanos() {
          return TimeUnit.MILLISECONDS.toNanos(nowMillis);
        }
      };
  private final Streak n2 = new Streak(clock);
  private final LeaderStability stability =
      new LeaderStability("n1", other -> other.equals("n2") ? n2.millis() : 0, clock);

  @Test
  void itGrowsAtALeaderThatAppliesEntriesThoughNoPeerAnswers() {
    stability.leadershipChanged(LEADING);
    pass(10, stability::applied);
    assertThat(stability.millis(LEADING)).isEqualTo(10_000);
  }

  @Test
  void aChangeThatNobodyHasAskedAboutRestartsIt() {
    follow(10);
    stability.leadershipChanged(new Leadership(false, 3, null));
    follow(2);
    assertThat(stability.millis(FOLLOWING)).isEqualTo(2_000);
  }

  @Test
  void aNewTermCountsBeforeItIsAnnounced() {
    follow(10);
    assertThat(stability.millis(new Leadership(false, 4, "n2"))).isZero();
  }

  @Test
  void itIsZeroWithoutALeaderThatIsReady() {
    for (Leadership none :
        new Leadership[] {new Leadership(false, 3, null), new Leadership(false, 3, "n1")}) {
      stability.leadershipChanged(none);
      pass(10, stability::applied);
      assertThat(stability.millis(none)).isZero();
    }
  }

  @Test
  void aStallEndsItAndAShorterPauseDoesNot() {
    stability.leadershipChanged(LEADING);
    stability.applied();
    nowMillis += SILENCE_MILLIS_MAX - 1;
    assertThat(stability.millis(LEADING)).isEqualTo(SILENCE_MILLIS_MAX - 1);
    nowMillis++;
    assertThat(stability.millis(LEADING)).isZero();

    pass(2, stability::applied);
    assertThat(stability.millis(LEADING)).isEqualTo(2_000);
  }

  @Test
  void aFollowerCountsOnlyWhileItReachesTheLeadersClientPort() {
    follow(10);
    assertThat(stability.millis(FOLLOWING)).isEqualTo(10_000);

    pass(4, stability::applied);
    assertThat(stability.millis(FOLLOWING)).isZero();

    pass(3, stability::applied, n2::extend);
    assertThat(stability.millis(FOLLOWING)).isEqualTo(3_000);
  }

  @Test
  void itIsZeroWhileTheNodeStops() {
    follow(10);
    stability.stop();
    assertThat(stability.millis(FOLLOWING)).isZero();
  }

  private void follow(int seconds) {
    stability.leadershipChanged(FOLLOWING);
    pass(seconds, stability::applied, n2::extend);
  }

  private void pass(int seconds, Runnable... eachSecond) {
    for (int second = 0; second < seconds; second++) {
      for (Runnable event : eachSecond) {
        event.run();
      }
      nowMillis += 1_000;
    }
  }
}
