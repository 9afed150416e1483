package io.rialto.chaos.bench.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.rialto.chaos.bench.LoadStep;
import io.rialto.chaos.bench.LoadSteps;
import io.rialto.chaos.bench.capacity.Forecast.Bottleneck;
import io.rialto.chaos.bench.capacity.Forecast.Limit;
import io.rialto.chaos.experiments.figures.Provenance;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CapacityTest {
  private static LoadStep step(int rate, double p99, double leader, double followers) {
    return new LoadStep(
        rate, rate, 2, 1, p99, Map.of("leader", leader, "followers", followers), 0.1);
  }

  private static CapacityPlan plan(int rate) {
    return new CapacityPlan(50_000, rate, 100, 120, 512, Optional.empty(), 180, 15);
  }

  private static CapacityOutcome outcome(int rate, LoadStep check) {
    return new CapacityOutcome(
        plan(rate),
        new Provenance("build", 17, "17", "cpu", 2, false, "today"),
        List.of(step(100, 10, 0.2, 0.4), step(10_000, 50, 0.6, 0.8), step(20_000, 150, 0.7, 0.8)),
        new LoadStep(
            LoadSteps.FULL_LOAD,
            40_000,
            2,
            300,
            900,
            Map.of("leader", 0.8, "followers", 0.8),
            0.25),
        check,
        new CapacityOutcome.Sizes(
            Double.NaN, 80, Double.NaN, 50, 1 << 29, 1_000_000_000, 44_200_000_000L),
        5,
        true);
  }

  @Test
  void theModelIgnoresTheCheckAndItsErrorsDoNotCancel() {
    CapacityOutcome outcome = outcome(1_000, step(1_000, 20, 0.5, 0.5));

    assertThat(outcome.model().cores(1_000).get("leader")).isCloseTo(0.4, within(1e-9));
    assertThat(outcome.model().cores(1)).containsEntry("leader", 0.2);
    assertThat(outcome.model().errorPercent(outcome.check())).isCloseTo(20, within(1e-9));
    assertThat(new CapacityReport(outcome).markdown())
        .contains("Its error is 20.0 %.** That is high");
  }

  @Test
  void theForecastFollowsFromTheMeasurements() {
    Forecast forecast = Forecast.of(outcome(1_000, step(1_000, 20, 0.4, 0.6)));

    assertThat(forecast.daysUntilDiskFull()).isEqualTo(10);
    assertThat(forecast.quoteDollarsPerDay()).isEqualTo(8_640);
    assertThat(forecast.limits())
        .containsExactly(
            new Limit(Bottleneck.REQUEST_TABLE, 1_667),
            new Limit(Bottleneck.THIS_HOST, 10_000),
            new Limit(Bottleneck.LEADER_CPU, 100_000),
            new Limit(Bottleneck.RAFT_GROUP, 160_000));
  }

  @Test
  void aMissAtThePlannedRateOutweighsAFasterShortWindow() {
    CapacityOutcome outcome = outcome(1_000, step(1_000, 101, 0.4, 0.6));

    assertThat(outcome.highestRate()).isEqualTo(100);
    assertThat(new CapacityReport(outcome).markdown()).contains("does not serve that rate");
  }

  @Test
  void aRateThatIsNotKeptUpMeetsNoLatency() {
    assertThat(new LoadStep(1_000, 900, 0, 1, 1, Map.of(), 0).meets(100)).isFalse();
  }

  @Test
  void aReportWithoutHeapFiguresSaysThatAnImpossibleRateDoesNotFit(@TempDir Path directory)
      throws Exception {
    new CapacityReport(outcome(500_000, step(1_000, 20, 0.4, 0.6))).write(directory);

    assertThat(directory.resolve("capacity.md"))
        .content(StandardCharsets.UTF_8)
        .contains("are not enough: they serve at most 100,000")
        .doesNotContain("NaN");
    assertThat(directory.resolve("capacity.json"))
        .content()
        .contains("\"heapBytesPerAccount\" : null");
    assertThat(directory.resolve("capacity-cpu.svg")).content().contains("1,000 (check)");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 500, 5_000, 39_000})
  void theSearchSurroundsTheHeldOutRateAndApproachesTheLimit(int heldOut) throws Exception {
    List<LoadStep> steps =
        RateSearch.run(40_000, heldOut, 100, rate -> step(rate, rate / 150.0, 1, 1));

    assertThat(steps)
        .extracting(LoadStep::offeredPerSecond)
        .doesNotContain(heldOut)
        .anyMatch(rate -> rate < heldOut)
        .anyMatch(rate -> rate >= 10_000 && rate <= 15_000);
  }

  @Test
  void theSearchEndsIfNoRateMeetsTheLatency() throws Exception {
    assertThat(RateSearch.run(40_000, 2_000, 1, rate -> step(rate, 2, 1, 1)))
        .extracting(LoadStep::offeredPerSecond)
        .containsExactly(78, 312, 1_250, 5_000, 20_000);
  }

  @Test
  void aBadOptionIsNamed() {
    assertThatThrownBy(() -> plan(0)).hasMessageStartingWith("--rate must be 1 to");
  }
}
