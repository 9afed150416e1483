package io.rialto.node.archive.service;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.metrics.Metric;
import io.rialto.node.archive.Archive;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.raft.NotOpenException;
import java.util.function.ToLongFunction;

/** How far the audit archive has come, and whether it needs a person. */
public final class ArchiveMetrics implements MeterBinder {
  private static final Metric LOG_INDEX =
      Metric.gauge(
          "rialto_archive_log_index",
          "The archive's watermark: the log index up to which the audit log is archived, or"
              + " deleted by the retention period. 0 if nothing is.");
  private static final Metric BYTES =
      Metric.gauge("rialto_archive_bytes", "Size of the archive's objects in its store.");
  private static final Metric ALARM =
      Metric.gauge(
          "rialto_archive_alarm",
          "1 while archiving fails or stalls, or an archived object is lost, else 0.");

  private final Archive archive;

  public ArchiveMetrics(Archive archive) {
    this.archive = archive;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    LOG_INDEX.register(registry, () -> read(ArchiveState::watermark));
    BYTES.register(registry, () -> read(ArchiveState::storedBytes));
    ALARM.register(registry, () -> archive.hasAlarm() ? 1 : 0);
  }

  private double read(ToLongFunction<ArchiveState> figure) {
    try {
      return (double) figure.applyAsLong(archive.state());
    } catch (NotOpenException starting) {
      return Double.NaN;
    }
  }
}
