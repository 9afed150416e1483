package io.rialto.chaos.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.chaos.bench.scale.ScaleOutcome.Sample;
import io.rialto.chaos.bench.scale.ScaleOutcome.Window;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScaleOutcomeTest {
  private static final ScalePlan PLAN =
      new ScalePlan(1, 4, 0.1, Duration.ofSeconds(10), Optional.empty(), false);

  private static List<Sample> seconds(int served, int failed, int wrong) {
    List<Double> millis = IntStream.rangeClosed(1, served).mapToObj(i -> (double) i).toList();
    return IntStream.range(0, 5)
        .mapToObj(
            i ->
                new Sample(
                    new Locust.Second(
                        i * 1_000L, 250, 1, millis, 0, i == 0 ? failed : 0, 0, i == 0 ? wrong : 0),
                    2))
        .toList();
  }

  private static Comparison comparison(double utilization) {
    return new Comparison(
        List.of(
            Window.of(seconds(80, 0, 0), utilization), Window.of(seconds(100, 0, 0), utilization)),
        List.of(Window.of(seconds(160, 0, 0), 1), Window.of(seconds(164, 0, 0), 1)));
  }

  private static ScaleOutcome outcome(
      int failed, int wrongReads, double utilization, long wrongBalances) {
    List<Sample> control = seconds(100, failed, wrongReads);
    return new ScaleOutcome(
        PLAN, control, Window.of(control, utilization), comparison(1), "n1", wrongBalances);
  }

  @Test
  void theSpeedupComparesServedRates() {
    ScaleOutcome outcome = outcome(0, 0, 1, 0);
    assertThat(outcome.json().get("speedup").asDouble()).isEqualTo(1.8);
    assertThat(outcome.json().get("roundSpeedups")).hasToString("[2.0,1.64]");
    assertThat(outcome.json().at("/baseline/servedPerSecond").asInt()).isEqualTo(90);
    assertThat(outcome.text())
        .contains("speedup 1.8 over the baseline (rounds: 1.64 to 2.00)")
        .doesNotContain("limits");
    assertThat(outcome.json().get("control").toString())
        .contains("\"servedPerSecond\":100,\"p50Millis\":50,\"p99Millis\":99");
    assertThat(outcome.chart())
        .contains("offered", "gateways", "p99", "failed")
        .doesNotContain("NaN");
    assertThat(outcome.holds()).isTrue();
  }

  @Test
  void anyFailureWrongBalanceOrIdleControlRunFailsIt() {
    assertThat(
            List.of(
                outcome(1, 0, 1, 0),
                outcome(0, 1, 1, 0),
                outcome(0, 0, 0.5, 0),
                outcome(0, 0, 1, 1)))
        .noneMatch(ScaleOutcome::holds);
  }

  @Test
  void warnsIfTooLittleWasOfferedForLinearScaling() {
    Window window = Window.of(seconds(130, 0, 0), 1);
    Comparison comparison = new Comparison(List.of(window), List.of(window));
    ScaleOutcome outcome = new ScaleOutcome(PLAN, window.samples(), window, comparison, "n1", 0);
    assertThat(outcome.json().get("limitedByLoad").asBoolean()).isTrue();
    assertThat(outcome.text()).contains("the offered rate limits the speedup");
  }

  @Test
  void anIdleBaselineVoidsTheSpeedup() {
    List<Sample> control = seconds(100, 0, 0);
    ScaleOutcome outcome =
        new ScaleOutcome(PLAN, control, Window.of(control, 1), comparison(0.5), "n1", 0);
    assertThat(outcome.holds()).isFalse();
    assertThat(outcome.text()).contains("is void");
  }

  @Test
  void neitherADriftingHostNorSlowerNewGatewaysSkewTheSpeedup() throws Exception {
    int[] rates = {10, 10, 8, 6};
    for (int drift : new int[] {-2, 0, 2}) {
      AtomicInteger hostSpeed = new AtomicInteger(100);
      Comparison comparison =
          Comparison.measure(
              4,
              slots -> {
                int rate = IntStream.range(0, 4).filter(slots).map(slot -> rates[slot]).sum();
                return Window.of(seconds(rate * hostSpeed.addAndGet(drift), 0, 0), 1);
              });
      assertThat(comparison.speedup()).isBetween(1.97, 2.03);
    }
  }

  @Test
  void aSharedBottleneckShowsInTheSpeedup() throws Exception {
    Comparison comparison =
        Comparison.measure(
            5,
            slots -> {
              int rate = 100 * (int) IntStream.range(0, 5).filter(slots).count();
              return Window.of(seconds(Math.min(260, rate), 0, 0), 1);
            });
    assertThat(comparison.speedup()).isEqualTo(1.3);
  }

  @Test
  void anOrdinaryFolderIsNoControlGroup(@TempDir Path folder) {
    ScalePlan plan = new ScalePlan(1, 4, 0.1, Duration.ofSeconds(10), Optional.of(folder), false);
    assertThatThrownBy(() -> new CpuQuotas(plan)).hasMessageContaining("--cgroup");
    assertThat(folder).isEmptyDirectory();
  }
}
