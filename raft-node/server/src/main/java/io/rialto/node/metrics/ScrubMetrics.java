package io.rialto.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.repair.Scrubber;

/** When a node last verified its files, and how often it had to repair them. */
public record ScrubMetrics(Scrubber scrubber) implements MeterBinder {
  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("rialto.scrub.last", () -> scrubber.scrubbedMillis() / 1_000.0)
        .description("When the last scrub ended, as Unix time.")
        .baseUnit("seconds")
        .register(registry);
    FunctionCounter.builder("rialto.repairs", scrubber, Scrubber::repairs)
        .description("Repairs of damaged files that a scrub has confirmed.")
        .register(registry);
  }
}
