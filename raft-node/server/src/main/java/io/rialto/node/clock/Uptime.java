package io.rialto.node.clock;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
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
    } catch (IOException | NumberFormatException e) {
      LOG.debug("the time since boot is unknown", e);
      return OptionalLong.empty();
    }
  }

  private static long onLinux() throws IOException {
    String seconds = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
    return new BigDecimal(seconds).movePointRight(3).longValue();
  }

  @SuppressWarnings("restricted")
  private static long onMacOs() throws IOException {
    try {
      Linker linker = Linker.nativeLinker();
      MethodHandle clock =
          linker.downcallHandle(
              linker.defaultLookup().findOrThrow("clock_gettime_nsec_np"),
              FunctionDescriptor.of(JAVA_LONG, JAVA_INT));
      return TimeUnit.NANOSECONDS.toMillis((long) clock.invokeExact(MACOS_CLOCK_MONOTONIC_RAW));
    } catch (Throwable e) {
      throw new IOException("the C library's clock cannot be called", e);
    }
  }
}
