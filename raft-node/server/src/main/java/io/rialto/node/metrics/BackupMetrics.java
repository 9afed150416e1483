package io.rialto.node.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.backup.NodeBackups;
import java.util.function.ToDoubleFunction;

/** What the node knows of the cluster's backups. */
final class BackupMetrics implements MeterBinder {
  private final NodeBackups backups;

  BackupMetrics(NodeBackups backups) {
    this.backups = backups;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    add(
        registry,
        "rialto.backup.timestamp",
        "seconds",
        "When the latest good backup was taken, in seconds since 1970; 0 if there is none.",
        known -> Seconds.ofMillis(known.latest().timeMillis()));
    add(
        registry,
        "rialto.backup.log.index",
        null,
        "Up to which log index the latest good backup goes.",
        known -> known.latest().logIndex());
    add(
        registry,
        "rialto.backup.waiting",
        "bytes",
        "Log that is kept for the next backup alone.",
        NodeBackups::waitingBytes);
    add(
        registry,
        "rialto.backup.alarm",
        null,
        "1 while backups are overdue, have a gap, or are scheduled and have never succeeded, else 0.",
        known -> known.alarm() == null ? 0 : 1);
  }

  private void add(
      MeterRegistry registry,
      String name,
      String unit,
      String description,
      ToDoubleFunction<NodeBackups> figure) {
    Gauge.builder(name, () -> read(figure))
        .description(description)
        .baseUnit(unit)
        .register(registry);
  }

  private double read(ToDoubleFunction<NodeBackups> figure) {
    try {
      return figure.applyAsDouble(backups);
    } catch (NotOpenException starting) {
      return Double.NaN;
    }
  }
}
