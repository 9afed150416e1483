package io.rialto.chaos.bench;

import io.rialto.chaos.experiments.ProcessUse;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What the nodes use without any load.
 *
 * @param cpuPercent of one core, for all nodes together
 * @param residentBytes of each node at the end
 */
record IdleUse(int seconds, double cpuPercent, List<Long> residentBytes) {

  static IdleUse measure(MeasuredSystem system, int seconds)
      throws IOException, InterruptedException {
    Usage before = Usage.of(system);
    long startNanos = System.nanoTime();
    TimeUnit.SECONDS.sleep(seconds);
    Usage used = Usage.of(system).since(before);
    long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startNanos);
    long cpuMicros =
        used.nodes().stream().mapToLong(id -> used.times().get(id).process().micros()).sum();
    return new IdleUse(
        seconds,
        100.0 * cpuMicros / micros,
        used.nodes().stream()
            .flatMap(id -> ProcessUse.of(id).stream())
            .map(ProcessUse::residentBytes)
            .toList());
  }
}
