package io.rialto.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.metrics.Metric;
import io.rialto.node.health.Problem.Cause;
import io.rialto.node.health.Problems;

/** One series for each cause, present also while the node is healthy. */
record ProblemMetrics(Problems problems) implements MeterBinder {
  private static final Metric PROBLEM =
      Metric.gauge(
          "rialto_problem",
          "1 while this node reports a problem with this cause, else 0. The runbook"
              + " explains each cause.",
          "cause");

  @Override
  public void bindTo(MeterRegistry registry) {
    for (Cause cause : Cause.values()) {
      PROBLEM.register(registry, () -> has(cause) ? 1 : 0, cause.label());
    }
  }

  private boolean has(Cause cause) {
    return problems.current().stream().anyMatch(problem -> problem.cause() == cause);
  }
}
