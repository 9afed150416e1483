package io.rialto.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.ingress.auth.LogInCounts;
import io.rialto.node.ingress.policy.Refusals;
import io.rialto.node.raft.RaftNode;
import io.rialto.proto.trading.ResultCode;
import java.util.function.ToDoubleFunction;

/** Who is there: sessions, people who log in, and callers who are refused. */
final class SessionMetrics implements MeterBinder {
  private final RaftNode node;
  private final LogInCounts logIns;
  private final Refusals refusals;

  SessionMetrics(RaftNode node, LogInCounts logIns, Refusals refusals) {
    this.refusals = refusals;
    this.node = node;
    this.logIns = logIns;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("rialto.sessions", () -> node.monitor().applyFigures().sessions())
        .description("Open sessions; the same on all nodes.")
        .register(registry);
    addLogIns(registry, "accepted", LogInCounts::proven);
    addLogIns(registry, "refused", LogInCounts::refused);
    for (ResultCode code : Refusals.CODES) {
      FunctionCounter.builder("rialto.refusals", refusals, all -> all.counted(code))
          .description("Calls and commands that the policy refused at this node's port.")
          .tag("code", code.name())
          .register(registry);
    }
  }

  private void addLogIns(
      MeterRegistry registry, String result, ToDoubleFunction<LogInCounts> count) {
    FunctionCounter.builder("rialto.log.ins", logIns, count)
        .description("Login attempts at this node.")
        .tag("result", result)
        .register(registry);
  }
}
