package io.rialto.chaos.bench;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * One client's latencies of what was due from now until this ends. Written by that client's result
 * thread only.
 */
final class WindowLatencies {
  private final long fromNanos = System.nanoTime();
  private final Histogram micros = new Histogram(LoadClient.SIGNIFICANT_DIGITS);
  private volatile long lengthNanos = Long.MAX_VALUE;

  void answered(long dueNanos) {
    long within = dueNanos - fromNanos;
    if (within >= 0 && within < lengthNanos) {
      micros.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - dueNanos));
    }
  }

  /** What is to be sent from now on no longer counts; what is under way does. */
  void end() {
    lengthNanos = System.nanoTime() - fromNanos;
  }

  /** Of several together, in µs; once the last answer is in. */
  static Histogram micros(List<WindowLatencies> latencies) {
    Histogram all = new Histogram(LoadClient.SIGNIFICANT_DIGITS);
    latencies.forEach(each -> all.add(each.micros));
    return all;
  }
}
