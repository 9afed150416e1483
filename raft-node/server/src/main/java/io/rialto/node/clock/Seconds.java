package io.rialto.node.clock;

import java.util.concurrent.TimeUnit;

/** Prometheus' unit of time. */
public final class Seconds {
  private Seconds() {}

  public static double ofMicros(long micros) {
    return micros / (double) TimeUnit.SECONDS.toMicros(1);
  }

  public static double ofMillis(long millis) {
    return millis / (double) TimeUnit.SECONDS.toMillis(1);
  }
}
