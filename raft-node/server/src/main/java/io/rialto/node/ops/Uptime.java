package io.rialto.node.ops;

import com.sun.jna.NativeLibrary;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operating system's count of the time since boot. Unlike {@link System#nanoTime}, it includes
 * suspends, and unlike the wall clock, it cannot be set.
 */
final class Uptime {
  private static final Logger LOG = LoggerFactory.getLogger(Uptime.class);
  private static final int MACOS_CLOCK_MONOTONIC_RAW = 4;

  private Uptime() {}

  /** Empty if the operating system does not say. */
  static OptionalLong millis() {
    try {
      return OptionalLong.of(
          System.getProperty("os.name").startsWith("Mac") ? onMacOs() : onLinux());
    } catch (IOException | NumberFormatException | LinkageError e) {
      LOG.debug("the time since boot is unknown", e);
      return OptionalLong.empty();
    }
  }

  private static long onLinux() throws IOException {
    String seconds = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
    return new BigDecimal(seconds).movePointRight(3).longValue();
  }

  private static long onMacOs() {
    return TimeUnit.NANOSECONDS.toMillis(
        NativeLibrary.getInstance("c")
            .getFunction("clock_gettime_nsec_np")
            .invokeLong(new Object[] {MACOS_CLOCK_MONOTONIC_RAW}));
  }
}
