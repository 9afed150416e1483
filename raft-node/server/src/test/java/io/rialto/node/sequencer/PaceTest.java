package io.rialto.node.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How long a leader waits for those that follow it. */
class PaceTest {
  private static final long NOW = 77;
  private static final long HOLD_NANOS_MAX =
      TimeUnit.MILLISECONDS.toNanos(SequencerLimits.PACE_HOLD_MILLIS_MAX);
  private static final int OPERATIONS_PER_ENTRY = 4_096;

  private final Pace pace = new Pace();
  private long index = 100;

  @Test
  void nobodyIsWaitedForWhoIsClose() {
    pace.read("n2", index, false, NOW);
    apply(2);
    assertThat(pace.holdNanos(NOW)).isZero();
    pace.read("n2", index, false, NOW);
    assertThat(pace.holdNanos(NOW)).isZero();
  }

  @Test
  void theFurtherTheSlowestIsBehindTheLongerTheLeaderWaits() {
    apply(1);
    long first = index;
    apply(3);
    pace.read("n2", first, false, NOW);
    long little = pace.holdNanos(NOW);
    apply(3);
    pace.read("n3", first, false, NOW);
    long more = pace.holdNanos(NOW);
    assertThat(little).isPositive().isLessThan(more);
    pace.read("n2", index, false, NOW);
    assertThat(pace.holdNanos(NOW)).isEqualTo(more);
    pace.read("n3", index, false, NOW);
    assertThat(pace.holdNanos(NOW)).isZero();
  }

  @Test
  void aFollowerThatIsSecondsOfSlowRulesBehindIsWaitedFor() {
    apply(1);
    long first = index;
    for (int entry = 0; entry < 30; entry++) {
      pace.applied(++index, Pace.weight(33, TimeUnit.MILLISECONDS.toNanos(100)));
    }
    pace.read("n2", first, false, NOW);
    assertThat(pace.holdNanos(NOW)).isPositive();
    pace.read("n2", index - 10, false, NOW);
    assertThat(pace.holdNanos(NOW)).isZero();
  }

  @Test
  void oneLongEntryIsNoLagAndCheapRulesCountByTheirNumber() {
    apply(1);
    pace.applied(index + 1, Pace.weight(OPERATIONS_PER_ENTRY, TimeUnit.MINUTES.toNanos(1)));
    pace.read("n2", index, false, NOW);
    assertThat(pace.holdNanos(NOW)).isZero();
    assertThat(Pace.weight(1_000, TimeUnit.MILLISECONDS.toNanos(20))).isEqualTo(1_000);
  }

  @Test
  void oneSlowNodeDoesNotStopTheOthers() {
    readBehindBy(1_000);
    assertThat(pace.holdNanos(NOW)).isEqualTo(HOLD_NANOS_MAX);
  }

  @Test
  void whoDoesNotAnswerIsNotWaitedFor() {
    readBehindBy(100);
    long late = NOW + TimeUnit.MILLISECONDS.toNanos(SequencerLimits.PACE_READING_MILLIS_MAX) + 1;
    assertThat(pace.holdNanos(late - 1)).isEqualTo(HOLD_NANOS_MAX);
    assertThat(pace.holdNanos(late)).isZero();
  }

  @Test
  void whoIsTooFarBehindToBeJudgedIsNotWaitedFor() {
    apply(1);
    long first = index;
    apply(5_000);
    pace.read("n2", first, false, NOW);
    pace.read("n3", 0, false, NOW);
    assertThat(pace.holdNanos(NOW)).isZero();
  }

  @Test
  void whoHasTheWholeTermBeforeItIsWaitedFor() {
    long beforeTheTerm = index - 50;
    apply(100);
    pace.read("n2", beforeTheTerm, false, NOW);
    assertThat(pace.holdNanos(NOW)).isEqualTo(HOLD_NANOS_MAX);
  }

  @Test
  void aNewTermBeginsAnew() {
    readBehindBy(100);
    pace.elected();
    assertThat(pace.holdNanos(NOW)).isZero();
    assertThat(pace.operations()).isZero();
  }

  /** Else the interval between readings would cap the throughput of any hardware. */
  @Test
  void whatIsAppliedAfterAReadingDoesNotCountAsLag() {
    readBehindBy(0);
    apply(100);
    assertThat(pace.holdNanos(NOW)).isZero();
  }

  @Test
  void aFollowerThatReportsItselfSlowIsNotWaitedForUntilItHasCaughtUp() {
    long behind = index;
    apply(100);
    pace.read("n2", behind, true, NOW);
    assertThat(pace.holdNanos(NOW)).isZero();
    pace.read("n2", behind, false, NOW);
    assertThat(pace.holdNanos(NOW)).isZero();

    readBehindBy(0);
    assertThat(pace.holdNanos(NOW)).isZero();
    readBehindBy(100);
    assertThat(pace.holdNanos(NOW)).isEqualTo(HOLD_NANOS_MAX);
  }

  @Test
  void backpressureLastsWhileAllFollowersLagButOnlyFiveSecondsForOne() {
    long behind = index;
    apply(100);
    for (int second = 0; second < 40; second++) {
      long now = TimeUnit.SECONDS.toNanos(second);
      pace.read("n2", behind, false, now);
      pace.read("n3", second < 20 ? behind : index, false, now);
      assertThat(pace.holdNanos(now))
          .as("second %d", second)
          .isEqualTo(second <= 25 ? HOLD_NANOS_MAX : 0);
    }
  }

  private void readBehindBy(int entries) {
    apply(1);
    long applied = index;
    apply(entries);
    pace.read("n2", applied, false, NOW);
  }

  private void apply(int entries) {
    for (int entry = 0; entry < entries; entry++) {
      // Other entries of the engine's own stand between.
      index += 2;
      pace.applied(index, OPERATIONS_PER_ENTRY);
    }
  }
}
