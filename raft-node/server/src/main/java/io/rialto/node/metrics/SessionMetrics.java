package io.rialto.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.ingress.auth.LogInCounts;
import io.rialto.node.raft.RaftNode;
import java.util.function.ToDoubleFunction;

/** Who is there: sessions, and people who log in. */
final class SessionMetrics implements MeterBinder {
  private final RaftNode node;
  private final LogInCounts logIns;

  SessionMetrics(RaftNode node, LogInCounts logIns) {
    this.node = node;
    this.logIns = logIns;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("rialto.sessions", () -> node.applyFigures().sessions())
        .description("Open sessions; the same on all nodes.")
        .register(registry);
    addLogIns(registry, "accepted", LogInCounts::proven);
    addLogIns(registry, "refused", LogInCounts::refused);
  }

  private void addLogIns(
      MeterRegistry registry, String result, ToDoubleFunction<LogInCounts> count) {
    FunctionCounter.builder("rialto.log.ins", logIns, count)
        .description("Tries to log in at this node.")
        .tag("result", result)
        .register(registry);
  }
}
