package io.rialto.chaos.bench;

import io.rialto.admin.cluster.ProcessCluster;
import io.rialto.admin.cluster.Programs;
import io.rialto.chaos.terminal.ProgressScreen;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Starts a cluster, puts it under load and measures it. Use once. */
public final class LoadBench {

  private final LoadPlan plan;
  private final Programs programs;
  private final boolean trained;
  private final ProgressScreen screen;
  private ThreadNames threadNames = new ThreadNames(Map.of());
  private Optional<ColdStart> coldStart = Optional.empty();

  public LoadBench(LoadPlan plan, Programs programs, ProgressScreen screen) {
    this.plan = plan;
    this.programs = programs;
    this.trained = programs.nodesAreTrained();
    this.screen = screen;
  }

  /** Blocks until all is done. The exception says why there are no figures. */
  public LoadOutcome run() throws IOException, InterruptedException {
    return BenchRun.onCluster(BenchRun.Setting.of(plan, false), programs, screen, this::measure);
  }

  /** The same while the sizes of the nodes' states are sampled. */
  public LoadOutcome run(StateSizes sizes) throws IOException, InterruptedException {
    return BenchRun.onCluster(
        BenchRun.Setting.of(plan, false),
        programs,
        screen,
        processes -> {
          Closeable sampling = sizes.start(processes);
          try {
            return measure(processes);
          } finally {
            sampling.close();
          }
        });
  }

  private LoadOutcome measure(ProcessCluster processes) throws IOException, InterruptedException {
    long start = System.nanoTime();
    LoadPhases phases;
    try (RialtoSystem system = new RialtoSystem(processes)) {
      phases =
          LoadPhases.measure(
              system, plan, screen, (clients, main) -> afterWindows(processes, clients, main));
    }
    screen.event("comparing the replicas");
    return new LoadOutcome(
        plan,
        trained,
        phases,
        threadNames,
        coldStart,
        new MeasuredCluster(processes).compareReplicas().agrees(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
  }

  private void afterWindows(ProcessCluster processes, LoadClients clients, LoadClients.Window main)
      throws IOException, InterruptedException {
    // A thread dump must not delay the window's last replies.
    if (plan.then().isPresent()) {
      clients.watch("continuing", 1);
    } else {
      clients.drain();
    }
    threadNames = ThreadNames.dump(main.usage().nodes());
    if (plan.then().isPresent()) {
      coldStart = Optional.of(ColdStart.measure(plan.then().get(), processes, clients, screen));
    }
  }
}
