package io.rialto.node.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.ops.Problem.Cause;
import io.rialto.node.ops.Problems;

/** One series for each cause, present also while the node is healthy. */
record ProblemMetrics(Problems problems) implements MeterBinder {
  @Override
  public void bindTo(MeterRegistry registry) {
    for (Cause cause : Cause.values()) {
      Gauge.builder("rialto.problem", () -> has(cause) ? 1 : 0)
          .tag("cause", cause.label())
          .description("1 while the node reports a problem with this cause, else 0.")
          .register(registry);
    }
  }

  private boolean has(Cause cause) {
    return problems.current().stream().anyMatch(problem -> problem.cause() == cause);
  }
}
