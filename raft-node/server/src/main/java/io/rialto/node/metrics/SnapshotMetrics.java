package io.rialto.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.metrics.Metric;
import io.rialto.node.clock.Seconds;
import io.rialto.node.raft.server.LogFigures;
import io.rialto.node.raft.server.RaftNode;

/** Snapshots, taken and received. */
final class SnapshotMetrics implements MeterBinder {
  private static final Metric TAKEN =
      Metric.counter("rialto_snapshots_taken_total", "Snapshots that this node took.");
  private static final Metric INSTALLED =
      Metric.counter(
          "rialto_snapshots_installed_total", "Snapshots that this node received from a leader.");
  private static final Metric LOG_INDEX =
      Metric.gauge(
          "rialto_snapshot_log_index",
          "Log index of this node's latest snapshot. 0 if there is none.");
  private static final Metric PAUSE =
      Metric.gauge(
          "rialto_snapshot_pause_seconds",
          "How long this node paused applying entries to take its latest snapshot.");

  private final RaftNode node;

  SnapshotMetrics(RaftNode node) {
    this.node = node;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    TAKEN.register(registry, () -> node.monitor().snapshotFigures().taken());
    INSTALLED.register(registry, () -> node.monitor().snapshotFigures().installed());
    LOG_INDEX.register(registry, this::newestIndex);
    PAUSE.register(
        registry, () -> Seconds.ofMillis(node.monitor().snapshotFigures().applyPauseMillisLast()));
  }

  private double newestIndex() {
    LogFigures log = node.monitor().logFigures();
    return log == null ? Double.NaN : log.snapshotIndex();
  }
}
