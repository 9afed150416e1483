package io.rialto.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.metrics.Metric;
import io.rialto.node.raft.apply.ApplyFigures;
import io.rialto.node.raft.server.LogFigures;
import io.rialto.node.raft.server.RaftNode;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** The log, who leads, and how long entries take to be applied. */
final class LogMetrics implements MeterBinder {
  private static final Metric LAST_INDEX =
      Metric.gauge(
          "rialto_log_index", "Index of the last entry that was appended to this node's log.");
  private static final Metric COMMITTED_INDEX =
      Metric.gauge(
          "rialto_committed_log_index",
          "Index of the last log entry that this node knows to be committed.");
  private static final Metric APPLIED_INDEX =
      Metric.gauge(
          "rialto_applied_log_index", "Index of the last log entry that this node has applied.");
  private static final Metric TERM = Metric.gauge("rialto_term", "The current Raft term.");
  private static final Metric LEADER =
      Metric.gauge("rialto_leader", "1 while this node is the leader and ready to lead, else 0.");
  private static final Metric ELECTIONS_WON =
      Metric.counter("rialto_elections_won_total", "Elections that this node has won.");
  private static final Metric APPLY =
      Metric.summary(
          "rialto_apply_seconds",
          "Time that this node spent applying log entries that hold operations.");
  private static final Metric APPLIED_OPERATIONS =
      Metric.counter(
          "rialto_applied_operations_total",
          "Operations in the log entries that this node has applied.");

  private final RaftNode node;

  LogMetrics(RaftNode node) {
    this.node = node;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    LAST_INDEX.register(registry, () -> read(LogFigures::lastIndex));
    COMMITTED_INDEX.register(registry, () -> read(LogFigures::committedIndex));
    APPLIED_INDEX.register(registry, () -> read(LogFigures::appliedIndex));
    TERM.register(registry, () -> read(LogFigures::term));
    LEADER.register(registry, () -> node.machine().leadership().leading() ? 1 : 0);
    ELECTIONS_WON.register(registry, node.monitor()::electionsWon);
    ApplyFigures applied = node.monitor().applyFigures();
    APPLY.register(registry, applied::entries, applied::micros, TimeUnit.MICROSECONDS);
    APPLIED_OPERATIONS.register(registry, applied::operations);
  }

  private double read(ToLongFunction<LogFigures> figure) {
    LogFigures log = node.monitor().logFigures();
    return log == null ? Double.NaN : figure.applyAsLong(log);
  }
}
