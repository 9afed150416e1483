package io.rialto.tls;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentRefusalsTest {
  private static final RefusedPeer N2 = new RefusedPeer("n2:7101", "expired");
  private static final RefusedPeer N3 = new RefusedPeer("n3:7101", "expired");

  private final RecentRefusals recent = new RecentRefusals(1);

  @Test
  void aPeerThatKeepsTryingIsLoggedOnceAMinute() {
    assertThat(IntStream.range(0, 150).filter(second -> recent.add(N2, SECONDS.toNanos(second))))
        .containsExactly(0, 60, 120);
  }

  @Test
  void aPeerBeyondTheBoundWaitsUntilAnotherHasNotBeenRefusedForAMinute() {
    recent.add(N2, 0);

    assertThat(recent.add(N3, SECONDS.toNanos(59))).isFalse();
    assertThat(recent.list(SECONDS.toNanos(59))).containsExactly(N2);
    assertThat(recent.list(SECONDS.toNanos(60))).isEmpty();
    assertThat(recent.add(N3, SECONDS.toNanos(60))).isTrue();
  }
}
