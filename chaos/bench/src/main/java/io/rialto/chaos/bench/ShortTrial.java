package io.rialto.chaos.bench;

import io.rialto.chaos.terminal.ProgressScreen;
import java.io.IOException;
import java.util.List;

/** A few seconds of load with one setting of a sweep. */
record ShortTrial(double perSecond, long p50Micros, long failed) {
  /** Counts up to the last reply: replies come in bursts, which would distort a short window. */
  static ShortTrial of(List<LoadTarget> targets, LoadPlan plan, ProgressScreen screen)
      throws IOException, InterruptedException {
    try (LoadClients clients = new LoadClients(targets, plan, screen)) {
      clients.start();
      long startNanos = System.nanoTime();
      LoadClients.Window window =
          clients.measure(Math.min(plan.window().toSeconds(), BenchLimits.ETCD_TRIAL.toSeconds()));
      clients.drain();
      LoadCounts counts = clients.counts();
      return new ShortTrial(
          counts.answered() * 1e9 / (System.nanoTime() - startNanos),
          window.micros().getValueAtPercentile(50),
          counts.failed());
    }
  }
}
