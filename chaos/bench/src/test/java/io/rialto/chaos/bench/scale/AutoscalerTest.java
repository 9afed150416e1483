package io.rialto.chaos.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoscalerTest {
  private final Autoscaler autoscaler = new Autoscaler(10, Duration.ofSeconds(15));

  @ParameterizedTest
  @CsvSource({
    "2, 1.0, 3",
    "3, 1.0, 5",
    "8, 1.0, 10",
    "4, 0.76, 4",
    "4, 0.64, 4",
    "6, 0.3, 3",
    "6, 0, 2"
  })
  void followsTheFormulaWithinItsToleranceAndBounds(int current, double utilization, int desired) {
    assertThat(autoscaler.desired(current, utilization, 0)).isEqualTo(desired);
  }

  @Test
  void scalesInOnlyAsFarAsTheWholeWindowAllowsAndOutAtOnce() {
    assertThat(autoscaler.desired(6, 0.7, 0)).isEqualTo(6);
    assertThat(autoscaler.desired(6, 0.4, 10_000)).isEqualTo(6);
    assertThat(autoscaler.desired(6, 0.1, 20_000)).isEqualTo(4);
    assertThat(autoscaler.desired(4, 1.0, 21_000)).isEqualTo(6);
  }
}
