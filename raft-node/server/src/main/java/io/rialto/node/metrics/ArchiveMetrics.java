package io.rialto.node.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.archive.Archive;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.raft.NotOpenException;
import java.util.function.ToLongFunction;

/** How far the audit archive has come, and whether it needs a person. */
final class ArchiveMetrics implements MeterBinder {
  private final Archive archive;

  ArchiveMetrics(Archive archive) {
    this.archive = archive;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("rialto.archive.log.index", () -> read(ArchiveState::watermark))
        .description("Up to which log index audit events are archived or expired; 0 if none are.")
        .register(registry);
    Gauge.builder("rialto.archive", () -> read(ArchiveState::storedBytes))
        .description("The archive's objects in the store.")
        .baseUnit("bytes")
        .register(registry);
    Gauge.builder("rialto.archive.alarm", () -> archive.hasAlarm() ? 1 : 0)
        .description("1 while archiving fails or stalls, or an object was found lost, else 0.")
        .register(registry);
  }

  private double read(ToLongFunction<ArchiveState> figure) {
    try {
      return (double) figure.applyAsLong(archive.state());
    } catch (NotOpenException starting) {
      return Double.NaN;
    }
  }
}
