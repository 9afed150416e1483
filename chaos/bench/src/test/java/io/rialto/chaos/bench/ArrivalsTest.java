package io.rialto.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ArrivalsTest {

  @Test
  void theCommandsOfAllClientsAreEvenlySpaced() {
    assertThat(IntStream.range(0, 12).mapToObj(n -> new Arrivals(7, 500, 4, n % 4).dueNanos(n / 4)))
        .isEqualTo(IntStream.range(0, 12).mapToObj(n -> 7 + n * 2_000_000L).toList());
  }

  @Test
  void onlyAHighRateSendsLateToSaveWakeUps() {
    assertThat(new Arrivals(0, 500, 4, 0).parkNanos(100)).isEqualTo(100);
    assertThat(new Arrivals(0, 10_000, 4, 0).parkNanos(100)).isEqualTo(1_000_000);
  }

  @Test
  void aRequestHoldsWhatIsDueUpToItsLimit() {
    Arrivals arrivals = new Arrivals(0, 1_000, 1, 0);

    assertThat(arrivals.countDue(2, 2_999_999, 128)).isEqualTo(1);
    assertThat(arrivals.countDue(2, 5_000_000, 128)).isEqualTo(4);
    assertThat(arrivals.countDue(2, 5_000_000, 3)).isEqualTo(3);
  }
}
