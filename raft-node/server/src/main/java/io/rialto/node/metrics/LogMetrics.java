package io.rialto.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.raft.LogFigures;
import io.rialto.node.raft.RaftMonitor;
import io.rialto.node.raft.RaftNode;
import io.rialto.node.raft.apply.ApplyFigures;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** The log, who leads, and how long entries take to be applied. */
final class LogMetrics implements MeterBinder {
  private final RaftNode node;

  LogMetrics(RaftNode node) {
    this.node = node;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    add(registry, "rialto.log.index", "Index of the last log entry.", LogFigures::lastIndex);
    add(
        registry,
        "rialto.committed.log.index",
        "Index up to which this node knows that a majority has the log.",
        LogFigures::committedIndex);
    add(
        registry,
        "rialto.applied.log.index",
        "Index of the log entry that was applied last.",
        LogFigures::appliedIndex);
    add(registry, "rialto.term", "The current Raft term.", LogFigures::term);
    Gauge.builder("rialto.leader", () -> node.machine().leadership().leading() ? 1 : 0)
        .description("1 while this node leads and is ready to, else 0.")
        .register(registry);
    FunctionCounter.builder("rialto.elections.won", node.monitor(), RaftMonitor::electionsWon)
        .description("Elections that made this node the leader.")
        .register(registry);
    FunctionTimer.builder(
            "rialto.apply",
            node.monitor().applyFigures(),
            ApplyFigures::entries,
            ApplyFigures::micros,
            TimeUnit.MICROSECONDS)
        .description("Time that applying a log entry with operations took.")
        .register(registry);
    FunctionCounter.builder(
            "rialto.applied.operations", node.monitor().applyFigures(), ApplyFigures::operations)
        .description("Operations in the log entries that were applied.")
        .register(registry);
  }

  private void add(
      MeterRegistry registry, String name, String description, ToLongFunction<LogFigures> figure) {
    Gauge.builder(
            name,
            () -> {
              LogFigures log = node.monitor().logFigures();
              return log == null ? Double.NaN : figure.applyAsLong(log);
            })
        .description(description)
        .register(registry);
  }
}
