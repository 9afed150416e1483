package io.rialto.node.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.ops.DiskGuard.Disk;
import io.rialto.node.ops.DiskGuard.Space;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.ToLongFunction;

/** The file system with the node's data. */
final class DiskSpace implements MeterBinder {
  private final Disk disk;

  /**
   * @param directory the node's data directory
   */
  DiskSpace(Path directory) {
    this.disk = Disk.of(directory);
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    add(registry, "rialto.disk.free", "Free to this node on its data's disk.", Space::freeBytes);
    add(registry, "rialto.disk.size", "Size of its data's disk.", Space::totalBytes);
  }

  private void add(
      MeterRegistry registry, String name, String description, ToLongFunction<Space> bytes) {
    Gauge.builder(name, () -> bytes.applyAsLong(space()))
        .description(description)
        .baseUnit("bytes")
        .register(registry);
  }

  private Space space() {
    try {
      return disk.space();
    } catch (IOException e) {
      throw new UncheckedIOException("the disk's free space cannot be read", e);
    }
  }
}
