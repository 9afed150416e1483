package io.rialto.chaos.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;

/** One client's latencies of the commands that were due in a window. Thread-safe. */
final class WindowLatencies {
  private static final int DIGITS = 3;

  /** Fewer, so that a run of a day fits in memory. */
  private static final int MINUTE_DIGITS = 2;

  /** The seconds at a window's start that are also recorded one by one. */
  static final int FIRST_SECONDS = 60;

  private final long fromNanos;
  private final AtomicLongArray slowestNanos = new AtomicLongArray(FIRST_SECONDS);
  private final Histogram micros = new Histogram(DIGITS);
  private final List<Histogram> minutes = new ArrayList<>();
  private final LongAdder unsent = new LongAdder();
  private volatile long lengthNanos = Long.MAX_VALUE;

  WindowLatencies(long fromNanos) {
    this.fromNanos = fromNanos;
  }

  void answered(long dueNanos, long nowNanos, int count) {
    if (contains(dueNanos)) {
      int second = (int) TimeUnit.NANOSECONDS.toSeconds(dueNanos - fromNanos);
      if (second < FIRST_SECONDS && nowNanos - dueNanos > slowestNanos.get(second)) {
        slowestNanos.accumulateAndGet(second, nowNanos - dueNanos, Math::max);
      }
      add(
          (int) TimeUnit.NANOSECONDS.toMinutes(dueNanos - fromNanos),
          TimeUnit.NANOSECONDS.toMicros(nowNanos - dueNanos),
          count);
    }
  }

  /** The load has stopped before this command was sent: its wait so far is a lower bound. */
  void neverSent(long dueNanos, long nowNanos) {
    if (contains(dueNanos)) {
      unsent.increment();
      answered(dueNanos, nowNanos, 1);
    }
  }

  long unsent() {
    return unsent.sum();
  }

  private boolean contains(long dueNanos) {
    long within = dueNanos - fromNanos;
    return within >= 0 && within < lengthNanos;
  }

  private synchronized void add(int minute, long latencyMicros, int count) {
    while (minutes.size() <= minute) {
      minutes.add(new Histogram(MINUTE_DIGITS));
    }
    minutes.get(minute).recordValueWithCount(latencyMicros, count);
    micros.recordValueWithCount(latencyMicros, count);
  }

  /** Commands that are due later are left out; those in flight still count. */
  void end(long nowNanos) {
    lengthNanos = nowNanos - fromNanos;
  }

  /** Of several clients together, in µs; complete after the last reply. */
  static Histogram micros(List<WindowLatencies> latencies) {
    Histogram all = new Histogram(DIGITS);
    latencies.forEach(each -> each.addTo(all));
    return all;
  }

  /** The same for the commands that were due in one minute of the window, from 0. */
  static Histogram micros(List<WindowLatencies> latencies, int minute) {
    Histogram all = new Histogram(MINUTE_DIGITS);
    latencies.forEach(each -> each.addTo(all, minute));
    return all;
  }

  /** The highest latency of the commands that were due in one of the first seconds, from 0. */
  static long slowestMillis(List<WindowLatencies> latencies, int second) {
    return TimeUnit.NANOSECONDS.toMillis(
        latencies.stream().mapToLong(each -> each.slowestNanos.get(second)).max().orElse(0));
  }

  private synchronized void addTo(Histogram all) {
    all.add(micros);
  }

  private synchronized void addTo(Histogram all, int minute) {
    if (minute < minutes.size()) {
      all.add(minutes.get(minute));
    }
  }
}
