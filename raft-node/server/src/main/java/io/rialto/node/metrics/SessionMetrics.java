package io.rialto.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.metrics.Metric;
import io.rialto.node.access.service.LogInCounts;
import io.rialto.node.ingress.call.Refusals;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.proto.trading.ResultCode;

/** Who is there: sessions, people who log in, and callers who are refused. */
final class SessionMetrics implements MeterBinder {
  private static final Metric SESSIONS =
      Metric.gauge(
          "rialto_sessions", "Open sessions of the cluster. The number is the same on all nodes.");
  private static final Metric LOG_INS =
      Metric.counter(
          "rialto_log_ins_total",
          "Login attempts at this node. The result is accepted or refused.",
          "result");
  private static final Metric REFUSALS =
      Metric.counter(
          "rialto_refusals_total",
          "Calls that this node's port refused by policy, by result code. The counters of"
              + " commands, calls and operations do not include them.",
          "code");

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
    SESSIONS.register(registry, () -> node.monitor().applyFigures().sessions());
    LOG_INS.register(registry, logIns::proven, "accepted");
    LOG_INS.register(registry, logIns::refused, "refused");
    for (ResultCode code : Refusals.CODES) {
      REFUSALS.register(registry, () -> refusals.counted(code), code.name());
    }
  }
}
