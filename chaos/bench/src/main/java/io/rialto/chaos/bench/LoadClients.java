package io.rialto.chaos.bench;

import io.rialto.chaos.terminal.ProgressScreen;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** All clients of a load. Used by one thread, once. */
final class LoadClients implements AutoCloseable {

  private final List<LoadClient> clients;
  private final List<Thread> senders = new ArrayList<>();
  private final LoadPlan plan;
  private final ProgressScreen screen;

  /** Takes one target for each client, and closes them. */
  LoadClients(List<LoadTarget> targets, LoadPlan plan, ProgressScreen screen) {
    this.clients =
        targets.stream().map(target -> new LoadClient(target, System::nanoTime)).toList();
    this.plan = plan;
    this.screen = screen;
  }

  void start() {
    // Otherwise the first collection under load would copy all prebuilt commands.
    System.gc();
    long startNanos = System.nanoTime();
    for (int number = 0; number < clients.size(); number++) {
      LoadClient client = clients.get(number);
      Arrivals arrivals =
          new Arrivals(startNanos, plan.commandsPerSecond(), clients.size(), number);
      Runnable loop =
          plan.isOpenLoop() ? () -> client.runOpenLoop(arrivals) : client::startClosedLoop;
      Thread sender = new Thread(loop, "load-client-" + (number + 1));
      sender.setDaemon(true);
      sender.start();
      senders.add(sender);
    }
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
      long nanos,
      LoadCounts counts,
      List<Long> perSecond,
      List<WindowLatencies> latencies,
      Usage usage) {

    /** Latencies, once the load is drained. */
    Histogram micros() {
      return WindowLatencies.micros(latencies);
    }

    double rateOf(long count) {
      return count * 1e9 / nanos;
    }

    double answeredPerSecond() {
      return rateOf(counts.answered());
    }

    double commandsPerEntry() {
      return (double) counts.answered() / Math.max(1, usage.entries());
    }
  }

  /** Measures a window without the cluster's usage. */
  Window measure(long seconds) throws IOException, InterruptedException {
    return measure(seconds, () -> Usage.NONE);
  }

  /**
   * Measures a window; its latencies are those of the commands that are due in it. Both ends read
   * the meter, the counts and the clock in the same order, so all three cover the same duration.
   */
  Window measure(long seconds, Usage.Meter meter) throws IOException, InterruptedException {
    Usage usedBefore = meter.read();
    LoadCounts before = counts();
    long fromNanos = System.nanoTime();
    List<WindowLatencies> latencies = clients.stream().map(LoadClient::beginWindow).toList();
    List<Long> perSecond = watch("measuring", seconds);
    latencies.forEach(each -> each.end(System.nanoTime()));
    Usage used = meter.read();
    LoadCounts after = counts();
    long nanos = System.nanoTime() - fromNanos;
    return new Window(nanos, after.minus(before), perSecond, latencies, used.since(usedBefore));
  }

  LoadCounts counts() {
    return clients.stream().map(LoadClient::counts).reduce(LoadCounts.NONE, LoadCounts::plus);
  }

  /** Sends no more, waits for the last answer. */
  void drain() throws InterruptedException {
    clients.forEach(LoadClient::stopSending);
    for (Thread sender : senders) {
      sender.join();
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
