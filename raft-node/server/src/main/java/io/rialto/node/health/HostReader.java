package io.rialto.node.health;

import io.rialto.proto.cluster.HostFigures;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the figures of the computer out of {@code /proc} and {@code /sys}. Within a container, or a
 * service with limits, those count. What cannot be read is absent. Thread-safe.
 */
public final class HostReader {

  /** The kernel tells processor time in hundredths of a second, whatever its own clock does. */
  private static final long MILLIS_PER_TICK = 10;

  private static final long BYTES_PER_KILOBYTE = 1_024;

  /** In a line of /proc/stat: user, nice, system, idle, iowait, irq, softirq, steal. */
  private static final int IDLE = 3;

  private static final int WAITING_FOR_DISK = 4;
  private static final int STEAL = 7;

  /** In a line of /proc/net/dev, behind the interface: bytes received, and bytes sent. */
  private static final int RECEIVED = 0;

  private static final int SENT = 8;

  private final Path root;
  private final Path data;
  private final Sensors sensors;

  /**
   * @param data on the file system whose room counts
   */
  public HostReader(Path data) {
    this(Path.of("/"), data);
  }

  HostReader(Path root, Path data) {
    this.root = root;
    this.data = data;
    this.sensors = new Sensors(root);
  }

  public HostFigures read() {
    HostFigures.Builder figures = HostFigures.newBuilder();
    first("proc/uptime")
        .flatMap(line -> Numbers.decimal(line.split(" ", -1)[0]))
        .ifPresent(seconds -> figures.setUptimeMillis(Math.round(seconds * 1_000)));
    ControlGroup group = ControlGroup.of(root);
    readProcessors(group, figures);
    readMemory(group, figures);
    readNetwork(figures);
    readDisk(figures);
    sensors.read(figures);
    return figures.build();
  }

  private void readProcessors(ControlGroup group, HostFigures.Builder figures) {
    long[] ticks = new long[0];
    int count = 0;
    for (String line : lines("proc/stat")) {
      String[] words = line.split("\\s+", -1);
      if (words[0].equals("cpu")) {
        ticks = Numbers.wholes(words, 1);
      } else if (words[0].startsWith("cpu")) {
        count++;
      }
    }
    if (count == 0 || ticks.length <= STEAL) {
      return;
    }
    long busy = 0;
    for (int state = 0; state <= STEAL; state++) {
      busy += state == IDLE || state == WAITING_FOR_DISK ? 0 : ticks[state];
    }
    double limit = group.processors().orElse(Double.MAX_VALUE);
    if (limit < count) {
      figures.setProcessors(limit);
      group.processorMillis().ifPresent(figures::setProcessorMillis);
    } else {
      figures.setProcessors(count).setProcessorMillis(busy * MILLIS_PER_TICK);
    }
  }

  private void readMemory(ControlGroup group, HostFigures.Builder figures) {
    Map<String, Long> kilobytes = new HashMap<>();
    for (String line : lines("proc/meminfo")) {
      String[] words = line.split("\\s+", -1);
      if (words.length > 1) {
        Numbers.whole(words[1]).ifPresent(value -> kilobytes.put(words[0], value));
      }
    }
    Long total = kilobytes.get("MemTotal:");
    Long available = kilobytes.get("MemAvailable:");
    if (total == null || available == null) {
      return;
    }
    long bytes = total * BYTES_PER_KILOBYTE;
    long limit = group.memoryBytes().orElse(Long.MAX_VALUE);
    if (limit < bytes) {
      figures.setMemoryBytes(limit);
      group.memoryUsedBytes().ifPresent(figures::setMemoryUsedBytes);
    } else {
      figures.setMemoryBytes(bytes).setMemoryUsedBytes(bytes - available * BYTES_PER_KILOBYTE);
    }
  }

  /** What goes from one program of the computer to another does not count. */
  private void readNetwork(HostFigures.Builder figures) {
    for (String line : lines("proc/net/dev")) {
      int colon = line.indexOf(':');
      long[] counts =
          colon < 0
              ? new long[0]
              : Numbers.wholes(line.substring(colon + 1).trim().split("\\s+"), 0);
      if (counts.length > SENT && !line.substring(0, colon).trim().equals("lo")) {
        figures
            .setReceivedBytes(figures.getReceivedBytes() + counts[RECEIVED])
            .setSentBytes(figures.getSentBytes() + counts[SENT]);
      }
    }
  }

  private void readDisk(HostFigures.Builder figures) {
    try {
      FileStore store = Files.getFileStore(data);
      figures
          .setDiskBytes(store.getTotalSpace())
          .setDiskUsedBytes(store.getTotalSpace() - store.getUsableSpace());
    } catch (IOException unreadable) {
      figures.clearDiskBytes();
    }
  }

  private Optional<String> first(String file) {
    return lines(file).stream().findFirst();
  }

  private List<String> lines(String file) {
    return TextFile.lines(root.resolve(file));
  }
}
