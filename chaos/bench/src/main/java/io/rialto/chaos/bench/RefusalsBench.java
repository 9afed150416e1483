package io.rialto.chaos.bench;

import io.rialto.admin.cluster.ClusterAccess;
import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.terminal.ProgressScreen;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What refused calls cost an honest trader: windows without and with them alternate on one cluster
 * with TLS and authentication.
 *
 * @param plan the trader's load; its window is that of each measurement
 * @param rounds pairs of windows
 */
public record RefusalsBench(LoadPlan plan, int refusedPerSecond, int rounds) {
  private static final int REFUSED_PER_SECOND_MAX = 100_000;

  public RefusalsBench {
    if (!plan.isOpenLoop() || rounds < 1) {
      throw new IllegalArgumentException("--rate and --rounds must be 1 or more");
    }
    if (refusedPerSecond < 1 || refusedPerSecond > REFUSED_PER_SECOND_MAX) {
      throw new IllegalArgumentException("--refused must be 1 to " + REFUSED_PER_SECOND_MAX);
    }
  }

  /** Blocks until all is done. The exception says why there are no figures. */
  public RefusalsOutcome run(Programs programs, ProgressScreen screen)
      throws IOException, InterruptedException {
    return BenchRun.onCluster(
        BenchRun.Setting.of(plan, true), programs, screen, cluster -> measure(cluster, screen));
  }

  private RefusalsOutcome measure(ProcessCluster cluster, ProgressScreen screen)
      throws IOException, InterruptedException {
    ClientOptions root = ClusterAccess.close(cluster.file());
    BenchUser honest = BenchUser.make(root, "honest");
    String othersToken = BenchUser.make(root, "other").logIn(root);
    Command add =
        Command.newBuilder()
            .setKind(CommandKind.ADD)
            .setUser(honest.name())
            .setAmountCents(1)
            .build();
    LoadTarget trader = new RialtoTarget(root.withToken(honest.logIn(root)), plan, List.of(add));
    String leader = cluster.file().node(new MeasuredCluster(cluster).leader()).endpoint();
    List<WindowLatencies> alone = new ArrayList<>();
    List<WindowLatencies> beside = new ArrayList<>();
    try (LoadClients clients = new LoadClients(List.of(trader), plan, screen);
        RefusedLoad others = new RefusedLoad(leader, root.tls(), othersToken, honest.name())) {
      clients.start();
      others.start(refusedPerSecond);
      clients.warmUp(plan.warmUp().toSeconds());
      long refused = 0;
      long nanos = 0;
      for (int round = 0; round < rounds; round++) {
        others.stop();
        alone.addAll(clients.measure(plan.window().toSeconds()).latencies());
        others.start(refusedPerSecond);
        long before = others.refused();
        LoadClients.Window window = clients.measure(plan.window().toSeconds());
        refused += others.refused() - before;
        nanos += window.nanos();
        beside.addAll(window.latencies());
      }
      clients.drain();
      return new RefusalsOutcome(
          WindowLatencies.micros(alone),
          WindowLatencies.micros(beside),
          refused * 1e9 / nanos,
          others.served());
    }
  }
}
