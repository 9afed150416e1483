package io.rialto.chaos.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CpuAffinityTest {
  @BeforeEach
  void needsTaskset() {
    Installed.orSkip("taskset", "util-linux");
  }

  private static ScalePlan plan(double quota, boolean sharesCores) {
    return new ScalePlan(1, 4, quota, Duration.ofSeconds(10), Optional.empty(), sharesCores);
  }

  @Test
  void gatewaysGetHalfOfTheCoresOrWhatTheirQuotasNeed() throws Exception {
    List<Integer> cores = List.of(2, 3, 8, 9);
    assertThat(CpuAffinity.divide(cores, plan(0.1, false)).gateways()).containsExactly(8, 9);
    assertThat(CpuAffinity.divide(cores, plan(0.6, false)).others()).containsExactly(2);
    assertThatThrownBy(() -> CpuAffinity.divide(cores, plan(1, false)))
        .hasMessageContaining("--share-cores");
  }

  @Test
  void movesARunningProcessUnlessCoresAreShared() throws Exception {
    List<Integer> cores = CpuAffinity.coresOf(ProcessHandle.current());
    assumeTrue(cores.size() > 1, "needs two cores");
    CpuAffinity affinity = CpuAffinity.divide(cores, plan(0.1, false));
    Process process = new ProcessBuilder("cat").start();
    try {
      CpuAffinity.divide(cores, plan(0.1, true)).pinGateway(process.toHandle());
      assertThat(CpuAffinity.coresOf(process.toHandle())).isEqualTo(cores);
      affinity.pinOther(process.toHandle());
      assertThat(CpuAffinity.coresOf(process.toHandle())).isEqualTo(affinity.others());
      affinity.pinGateway(process.toHandle());
      assertThat(CpuAffinity.coresOf(process.toHandle())).isEqualTo(affinity.gateways());
    } finally {
      process.destroy();
    }
  }
}
