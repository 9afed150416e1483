package io.rialto.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rialto.chaos.bench.LoadClients.Window;
import io.rialto.chaos.bench.ProcessorTimes.Stat;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class LoadTextTest {
  private static final long MINUTE = 60_000_000_000L;

  private static LoadOutcome outcome() {
    WindowLatencies latencies = new WindowLatencies(0);
    latencies.answered(0, 100_000, 1);
    latencies.answered(MINUTE, MINUTE + 200_000, 1);
    ProcessorTimes times = new ProcessorTimes(new Stat("java", 45_000_000, 15_000_000), Map.of());
    Window window =
        new Window(
            2 * MINUTE,
            new LoadCounts(84_000, 36_000, 0, 0),
            Collections.nCopies(120, 1_000L),
            List.of(latencies),
            new Usage(30_000, Map.of(1L, "leader"), Map.of(1L, times)));
    Optional<Window> also = Optional.of(window);
    Optional<IdleUse> idle = Optional.of(new IdleUse(60, 2.5, List.of(200L << 20, 210L << 20)));
    return new LoadOutcome(
        EtcdSweepTest.CLOSED,
        false,
        new LoadPhases(also, window, also, Map.of(2_000, window), also, idle),
        new ThreadNames(Map.of()),
        Optional.of(new ColdStart(Upheaval.FAILOVER, 700, window)),
        true,
        1);
  }

  @Test
  void theTextShowsRejectionsDriftAndCpuPerCommandAndEntry() {
    assertThat(LoadText.of(LoadJson.of("throughput", outcome())))
        .contains(
            "1,000 a second for 120 s: 700 done and 300 rejected",
            "quote delay scale 0.0",
            "minute 1   p50 0.10 ms",
            "minute 2   p50 0.20 ms",
            "500.0 µs a command (375.0 user, 125.0 system), 2,000 µs an entry, 0.50 cores",
            "at 2,000",
            "2.5 % of a core; RSS [200, 210] MB",
            "after a failover")
        .doesNotContain("etcd", "secure", "no-op");
  }

  @Test
  void comparisonsAreShownIfTheyWereMeasured() {
    LoadOutcome outcome = outcome();
    ObjectNode json = LoadJson.of("throughput", outcome);
    SecurePeer.Stretch half = new SecurePeer.Stretch(500, new Histogram(2));
    LoadJson.putSecure(json, outcome, new SecurePeer(half, half, 20));
    LoadJson.putCeiling(json, outcome, new NoopCeiling(4_000, 1_000, 4, 400));

    assertThat(LoadText.of(json))
        .contains("50 % of the above, beside 20.0 log-ins", "the load reaches 25 % of it");
  }
}
