package io.rialto.chaos.bench;

import io.rialto.chaos.terminal.ProgressScreen;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** All clients of a load. Used by one thread, once. */
final class LoadClients implements AutoCloseable {

  private final List<LoadClient> clients = new ArrayList<>();
  private final ProgressScreen screen;

  /**
   * @param targets one for each client, which closes it
   */
  LoadClients(List<LoadTarget> targets, LoadPlan plan, ProgressScreen screen) {
    this.screen = screen;
    for (LoadTarget target : targets) {
      clients.add(new LoadClient(target, plan, clients.size() + 1));
    }
  }

  void start() {
    clients.forEach(LoadClient::start);
  }

  /**
   * Lets it run until all is warm. Garbage of the load itself goes now: while it is measured, a
   * collection here would pass for time that the cluster took.
   */
  void warmUp(long seconds) throws InterruptedException {
    watch("warming up", seconds);
    System.gc();
  }

  /** Lets it run; returns how many were answered in each second. */
  List<Long> watch(String what, long seconds) throws InterruptedException {
    List<Long> perSecond = new ArrayList<>();
    long start = System.nanoTime();
    long last = counts().answered();
    screen.workloadStarts(what + " for " + seconds + " s", seconds);
    try {
      for (long second = 1; second <= seconds; second++) {
        long end = start + TimeUnit.SECONDS.toNanos(second);
        TimeUnit.NANOSECONDS.sleep(Math.max(0, end - System.nanoTime()));
        long now = counts().answered();
        perSecond.add(now - last);
        last = now;
        screen.workloadProgress(second);
      }
    } finally {
      screen.workloadEnds();
    }
    return perSecond;
  }

  /**
   * A stretch of the load.
   *
   * @param counts of what ended in it
   * @param perSecond how many were answered in each of its seconds
   */
  record Window(
      long nanos, LoadCounts counts, List<Long> perSecond, List<WindowLatencies> latencies) {

    /** Latencies, once the load is drained. */
    Histogram micros() {
      return WindowLatencies.micros(latencies);
    }

    double answeredPerSecond() {
      return counts.answered() * 1e9 / nanos;
    }
  }

  /** Measures a stretch: latencies are kept of what is to be sent in it. */
  Window measure(long seconds) throws InterruptedException {
    LoadCounts before = counts();
    long from = System.nanoTime();
    List<WindowLatencies> latencies = clients.stream().map(LoadClient::beginWindow).toList();
    List<Long> perSecond = watch("measuring", seconds);
    latencies.forEach(WindowLatencies::end);
    return new Window(System.nanoTime() - from, counts().minus(before), perSecond, latencies);
  }

  LoadCounts counts() {
    return clients.stream().map(LoadClient::counts).reduce(LoadCounts.NONE, LoadCounts::plus);
  }

  /** Sends no more, waits for the last answer. */
  void drain() throws InterruptedException {
    for (LoadClient client : clients) {
      client.stopSending();
    }

    for (LoadClient client : clients) {
      client.awaitAll();
    }
  }

  @Override
  public void close() {
    clients.forEach(LoadClient::close);
  }
}
