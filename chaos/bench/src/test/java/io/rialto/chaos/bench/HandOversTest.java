package io.rialto.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HandOversTest {
  private static final long MILLI = 1_000_000;

  private final HandOvers handOvers = new HandOvers(1_000 * MILLI, 500 * MILLI);

  @Test
  void onlyHandOversInTheWindowAreTimedFromTheCallOfRelease() {
    hold(1, 0, 10);
    hold(2, 900, 1_100);
    hold(3, 1_102, 1_200);
    hold(4, 1_500, 1_600);

    assertThat(handOvers.isSafe()).isTrue();
    assertThat(handOvers.json().get("handOversPerSecond").asDouble()).isEqualTo(2);
    assertThat(handOvers.json().get("p50Millis").asDouble()).isEqualTo(2);
  }

  @Test
  void twoHoldersFailTheRunEvenInTheWarmUp() {
    handOvers.acquired(1, 0);
    handOvers.acquired(2, MILLI);

    assertThat(handOvers.isSafe()).isFalse();
  }

  @Test
  void anOverlapThatIsReportedLateFailsTheRun() {
    hold(1, 1_000, 1_010);
    hold(2, 1_005, 1_020);

    assertThat(handOvers.isSafe()).isFalse();
  }

  @Test
  void aTokenThatDoesNotGrowFailsTheRun() {
    hold(1, 0, 1);
    hold(1, 2, 3);

    assertThat(handOvers.isSafe()).isFalse();
  }

  private void hold(long token, long fromMillis, long toMillis) {
    handOvers.acquired(token, fromMillis * MILLI);
    handOvers.releasing(toMillis * MILLI);
  }
}
