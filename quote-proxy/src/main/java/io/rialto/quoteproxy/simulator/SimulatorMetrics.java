package io.rialto.quoteproxy.simulator;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * What a simulated source shows to Prometheus: what it was asked, and what it did wrong on purpose.
 */
final class SimulatorMetrics implements MeterBinder {
  private final Desk desk;

  SimulatorMetrics(Desk desk) {
    this.desk = desk;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    FunctionCounter.builder("rialto.simulator.hits", desk, Desk::hits)
        .description("Requests that were understood: what the real source would charge.")
        .register(registry);
    FunctionCounter.builder("rialto.simulator.faults", desk, Desk::faulty)
        .description("Requests that ended in an injected fault.")
        .register(registry);
    FunctionCounter.builder("rialto.simulator.lies", desk, Desk::lies)
        .description("Requests that got a wrong reply because of overload.")
        .register(registry);
    FunctionCounter.builder("rialto.simulator.bad.requests", desk, Desk::badRequests)
        .description("Requests that were not understood.")
        .register(registry);
  }
}
