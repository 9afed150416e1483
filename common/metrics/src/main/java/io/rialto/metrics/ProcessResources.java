package io.rialto.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Divides a process's open-file limit, so that no port can take the descriptors of another, or
 * those of the log and the database. The JVM's own come first. Of the rest, clients get a half, the
 * database a quarter, and each of two side ports a sixteenth. An eighth is left for outgoing
 * connections and for files that are open briefly.
 */
public record ProcessResources(long openFilesMax, long heapBytes, int processors) {
  /** Jars, native libraries, listening sockets and the Raft log. */
  private static final int OWN_FILES = 256;

  /** gRPC has two selectors for each processor, and each takes two descriptors. */
  private static final int FILES_PER_PROCESSOR = 4;

  /** Below this a port would be of no use. */
  private static final int SHARE_MIN = 16;

  /** Those of this process. The JVM has raised its soft limit to the hard one. */
  public static ProcessResources current() {
    long files =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : -1;
    Runtime jvm = Runtime.getRuntime();
    return new ProcessResources(
        files < 0 ? Long.MAX_VALUE : files, jvm.maxMemory(), jvm.availableProcessors());
  }

  /**
   * How many of the wanted connections fit on the port that clients use.
   *
   * @param heapBytesEach the heap that the process must have for each of them
   */
  public int clientConnections(int wanted, int heapBytesEach) {
    return share((int) Math.min(wanted, heapBytes / heapBytesEach), 2);
  }

  /** How many of the wanted connections fit on a health port or a Raft port. */
  public int sideConnections(int wanted) {
    return share(wanted, 16);
  }

  /** How many of the wanted files the database may keep open. */
  public int databaseFiles(int wanted) {
    return share(wanted, 4);
  }

  private int share(int wanted, int divisor) {
    long spare = openFilesMax - OWN_FILES - (long) FILES_PER_PROCESSOR * processors;
    return (int) Math.min(wanted, Math.max(SHARE_MIN, spare / divisor));
  }
}
