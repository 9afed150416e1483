package io.rialto.node.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.rialto.metrics.Metric;
import io.rialto.node.directory.DataFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * What a node's files take on its disk. Snapshots share most of theirs with the state, and each
 * file counts once: what only snapshots have is theirs, and the sum is what the disk holds.
 */
final class DiskSizes implements Collector {
  private static final Metric BYTES =
      Metric.gauge(
          "rialto_data_bytes",
          "Disk space that this node's files take. The part is log, state or snapshots. A"
              + " file that a snapshot shares with the state counts as state.",
          "part");

  private final Path directory;

  /**
   * @param directory the node's data directory
   */
  DiskSizes(Path directory) {
    this.directory = directory;
  }

  @Override
  public MetricSnapshot collect() {
    GaugeSnapshot.Builder sizes = BYTES.gaugeSnapshot();
    byPart()
        .forEach(
            (part, bytes) ->
                sizes.dataPoint(
                    GaugeDataPointSnapshot.builder()
                        .labels(BYTES.labelled(part))
                        .value(bytes)
                        .build()));
    return sizes.build();
  }

  private Map<String, Long> byPart() {
    Sizes sizes = new Sizes();
    try {
      // The state first: what it shares is its own.
      Files.walkFileTree(DataFile.LIVE.in(directory), sizes);
      Files.walkFileTree(DataFile.RAFT.in(directory), sizes);
    } catch (IOException e) {
      throw new UncheckedIOException("the files in " + directory + " cannot be looked at", e);
    }
    return sizes.bytes;
  }

  private final class Sizes extends SimpleFileVisitor<Path> {
    final Map<String, Long> bytes =
        new LinkedHashMap<>(Map.of("state", 0L, "log", 0L, "snapshots", 0L));
    private final Set<Object> seen = new HashSet<>();

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (attributes.fileKey() == null || seen.add(attributes.fileKey())) {
        bytes.merge(part(file), attributes.size(), Long::sum);
      }
      return FileVisitResult.CONTINUE;
    }

    private String part(Path file) {
      if (file.startsWith(DataFile.LIVE.in(directory))) {
        return "state";
      }
      // Beside the engine's own, log that waits for a backup.
      Path folder = file.getParent();
      return folder.endsWith(DataFile.LOG.fileName())
              || folder.endsWith(DataFile.RETAINED_LOG.fileName())
          ? "log"
          : "snapshots";
    }

    /** Files come and go while they are looked at. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
      if (failure instanceof NoSuchFileException) {
        return FileVisitResult.CONTINUE;
      }
      throw failure;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path left, IOException failure) throws IOException {
      return failure == null ? FileVisitResult.CONTINUE : visitFileFailed(left, failure);
    }
  }
}
