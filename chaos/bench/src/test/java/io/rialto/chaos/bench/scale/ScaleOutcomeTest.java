package io.rialto.chaos.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rialto.chaos.bench.scale.ScaleOutcome.Sample;
import io.rialto.chaos.bench.scale.ScaleOutcome.Window;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScaleOutcomeTest {
  private static final ScalePlan PLAN =
      new ScalePlan(1, 4, 0.1, Duration.ofSeconds(10), Optional.empty());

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

  private static ScaleOutcome outcome(
      int failed, int wrongReads, double utilization, long wrongBalances) {
    List<Sample> control = seconds(100, failed, wrongReads);
    return new ScaleOutcome(
        PLAN,
        control,
        new Window(control, utilization),
        new Window(seconds(180, 0, 0), 1),
        "n1",
        wrongBalances);
  }

  @Test
  void theSpeedupComparesServedRates() {
    ScaleOutcome outcome = outcome(0, 0, 1, 0);
    assertThat(outcome.json().get("speedup").asDouble()).isEqualTo(1.8);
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
  void anOrdinaryFolderIsNoControlGroup(@TempDir Path folder) {
    ScalePlan plan = new ScalePlan(1, 4, 0.1, Duration.ofSeconds(10), Optional.of(folder));
    assertThatThrownBy(() -> new CpuQuotas(plan)).hasMessageContaining("--cgroup");
    assertThat(folder).isEmptyDirectory();
  }
}
