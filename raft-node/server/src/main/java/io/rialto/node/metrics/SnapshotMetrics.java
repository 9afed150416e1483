package io.rialto.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.raft.LogFigures;
import io.rialto.node.raft.RaftNode;

/** Snapshots, taken and received. */
final class SnapshotMetrics implements MeterBinder {
  private final RaftNode node;

  SnapshotMetrics(RaftNode node) {
    this.node = node;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    FunctionCounter.builder(
            "rialto.snapshots.taken", node, all -> all.monitor().snapshotFigures().taken())
        .description("Snapshots that this node took.")
        .register(registry);
    FunctionCounter.builder(
            "rialto.snapshots.installed", node, all -> all.monitor().snapshotFigures().installed())
        .description("Snapshots that this node received from a leader.")
        .register(registry);
    Gauge.builder("rialto.snapshot.log.index", this::newestIndex)
        .description("Log index of the newest snapshot, 0 if there is none.")
        .register(registry);
    Gauge.builder(
            "rialto.snapshot.pause",
            () -> Seconds.ofMillis(node.monitor().snapshotFigures().applyPauseMillisLast()))
        .description("How long nothing was applied for the latest snapshot.")
        .baseUnit("seconds")
        .register(registry);
  }

  private double newestIndex() {
    LogFigures log = node.monitor().logFigures();
    return log == null ? Double.NaN : log.snapshotIndex();
  }
}
