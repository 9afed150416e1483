package io.rialto.node.metrics;

import java.util.concurrent.TimeUnit;

/** Prometheus' unit of time. */
final class Seconds {
  private Seconds() {}

  static double ofMicros(long micros) {
    return micros / (double) TimeUnit.SECONDS.toMicros(1);
  }

  static double ofMillis(long millis) {
    return millis / (double) TimeUnit.SECONDS.toMillis(1);
  }
}
