package io.rialto.node.repair;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.metrics.Metric;

/** When a node last verified its files, and how often it had to repair them. */
public record ScrubMetrics(Scrubber scrubber) implements MeterBinder {
  private static final Metric LAST =
      Metric.gauge(
          "rialto_scrub_last_seconds",
          "When the last scrub of this node's files ended, as Unix time.");
  private static final Metric REPAIRS =
      Metric.counter(
          "rialto_repairs_total", "Repairs of damaged files that a scrub has confirmed.");

  @Override
  public void bindTo(MeterRegistry registry) {
    LAST.register(registry, () -> scrubber.scrubbedMillis() / 1_000.0);
    REPAIRS.register(registry, scrubber::repairs);
  }
}
