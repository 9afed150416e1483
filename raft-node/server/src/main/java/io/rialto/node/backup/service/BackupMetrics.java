package io.rialto.node.backup.service;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.metrics.Metric;
import io.rialto.node.backup.source.NodeBackups;
import io.rialto.node.clock.Seconds;
import io.rialto.node.raft.NotOpenException;
import java.util.function.ToDoubleFunction;

/** What the node knows of the cluster's backups. */
public final class BackupMetrics implements MeterBinder {
  private static final Metric TIMESTAMP =
      Metric.gauge(
          "rialto_backup_timestamp_seconds",
          "When the latest good backup was taken, as Unix time. 0 if there is none.");
  private static final Metric LOG_INDEX =
      Metric.gauge(
          "rialto_backup_log_index",
          "The log index up to which the latest good backup goes. 0 if there is none.");
  private static final Metric WAITING =
      Metric.gauge(
          "rialto_backup_waiting_bytes",
          "Size of the log that this node retains only for the next backup.");
  private static final Metric ALARM =
      Metric.gauge(
          "rialto_backup_alarm",
          "1 while backups are overdue, have a gap, or are scheduled and have never"
              + " succeeded, else 0. It is also 0 after a start, until the node has asked the"
              + " others.");

  private final NodeBackups backups;

  public BackupMetrics(NodeBackups backups) {
    this.backups = backups;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    TIMESTAMP.register(
        registry, () -> read(known -> Seconds.ofMillis(known.latest().timeMillis())));
    LOG_INDEX.register(registry, () -> read(known -> known.latest().logIndex()));
    WAITING.register(registry, () -> read(NodeBackups::waitingBytes));
    ALARM.register(registry, () -> read(known -> known.alarm() == null ? 0 : 1));
  }

  private double read(ToDoubleFunction<NodeBackups> figure) {
    try {
      return figure.applyAsDouble(backups);
    } catch (NotOpenException starting) {
      return Double.NaN;
    }
  }
}
