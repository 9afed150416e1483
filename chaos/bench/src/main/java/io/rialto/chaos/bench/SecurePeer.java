package io.rialto.chaos.bench;

import io.rialto.admin.cluster.ClusterAccess;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.terminal.ProgressScreen;
import io.rialto.client.sdk.ClientOptions;
import java.io.IOException;
import org.HdrHistogram.Histogram;

/**
 * What the same load comes to on a cluster with certificates, in which nobody acts without a
 * log-in.
 *
 * @param quiet with nothing beside the load
 * @param besieged while others log in
 * @param logInsPerSecond how many of those were answered
 */
public record SecurePeer(Stretch quiet, Stretch besieged, double logInsPerSecond) {

  /**
   * A stretch of the load.
   *
   * @param micros latencies of what was to be sent in it
   */
  record Stretch(double commandsPerSecond, Histogram micros) {}

  /** Blocks until all is done. */
  public static SecurePeer of(LoadPlan plan, Programs programs, ProgressScreen screen)
      throws IOException, InterruptedException {
    return BenchRun.onCluster(
        BenchRun.Setting.of(plan, true),
        programs,
        screen,
        cluster -> measure(cluster, plan, screen));
  }

  private static SecurePeer measure(ProcessCluster cluster, LoadPlan plan, ProgressScreen screen)
      throws IOException, InterruptedException {
    ClientOptions administrator = ClusterAccess.close(cluster.file());
    Stretch quiet = stretch(administrator, plan, plan.warmUp().toSeconds(), screen);
    try (LogInLoad logIns = new LogInLoad(administrator, BenchLimits.LOG_INS_PER_SECOND)) {
      long start = System.nanoTime();
      Stretch besieged =
          stretch(administrator, plan, BenchLimits.STRETCH_WARM_UP.toSeconds(), screen);
      double seconds = (System.nanoTime() - start) / 1e9;
      return new SecurePeer(quiet, besieged, logIns.done() / seconds);
    }
  }

  private static Stretch stretch(
      ClientOptions reached, LoadPlan plan, long warmUpSeconds, ProgressScreen screen)
      throws IOException, InterruptedException {
    try (LoadClients clients = new LoadClients(RialtoSystem.targets(reached, plan), plan, screen)) {
      clients.start();
      clients.warmUp(warmUpSeconds);
      LoadClients.Window window = clients.measure(plan.window().toSeconds());
      clients.drain();
      return new Stretch(window.answeredPerSecond(), window.micros());
    }
  }
}
