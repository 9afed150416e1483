package io.rialto.node.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.metrics.Metric;
import io.rialto.node.directory.DiskGuard.Disk;
import io.rialto.node.directory.DiskGuard.Space;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** The file system with the node's data. */
final class DiskSpace implements MeterBinder {
  private static final Metric FREE =
      Metric.gauge(
          "rialto_disk_free_bytes",
          "Free space that this node can use on the disk of its data directory.");
  private static final Metric SIZE =
      Metric.gauge("rialto_disk_size_bytes", "Size of the disk of this node's data directory.");

  private final Disk disk;

  /**
   * @param directory the node's data directory
   */
  DiskSpace(Path directory) {
    this.disk = Disk.of(directory);
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    FREE.register(registry, () -> space().freeBytes());
    SIZE.register(registry, () -> space().totalBytes());
  }

  private Space space() {
    try {
      return disk.space();
    } catch (IOException e) {
      throw new UncheckedIOException("the disk's free space cannot be read", e);
    }
  }
}
