package io.rialto.node.raft.fitness;

import com.sun.management.OperatingSystemMXBean;
import io.rialto.ratis.PatchContext;
import io.rialto.ratis.PatchContext.Flushes;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftServer;

/**
 * Measures a node. It must run on a thread of its own with a fixed delay of {@link #DELAY_MILLIS}:
 * by how much it is late is how long threads wait for a CPU. It takes none of Ratis' locks, which a
 * thread may hold while it waits for a hung disk.
 */
final class Sampler implements Runnable {
  /** Well below the 100 ms in which Linux enforces a CPU limit. */
  static final long DELAY_MILLIS = 25;

  private final OperatingSystemMXBean system =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private final RaftServer.Division server;
  private final PatchContext log;
  private final Consumer<Sample> listener;
  private Flushes flushesBefore;
  private long cpuNanosBefore;
  private long startNanos;
  private int runs;

  Sampler(RaftServer.Division server, Consumer<Sample> listener) {
    this.server = server;
    this.listener = listener;
    log = PatchContext.of(server);
    begin(log.flushes());
  }

  private void begin(Flushes flushes) {
    flushesBefore = flushes;
    cpuNanosBefore = system.getProcessCpuTime();
    startNanos = System.nanoTime();
    runs = 0;
  }

  @Override
  public void run() {
    runs++;
    long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startNanos);
    if (micros < TimeUnit.SECONDS.toMicros(1)) {
      return;
    }
    Flushes flushes = log.flushes();
    long fsyncs = flushes.count() - flushesBefore.count();
    listener.accept(
        new Sample(
            fsyncs,
            TimeUnit.NANOSECONDS.toMicros(flushes.nanos() - flushesBefore.nanos())
                / Math.max(1, fsyncs),
            !log.lastWrite().isDone(),
            Math.max(0, micros / runs - TimeUnit.MILLISECONDS.toMicros(DELAY_MILLIS)),
            (system.getProcessCpuTime() - cpuNanosBefore) / micros,
            server.getRaftLog().getLastCommittedIndex(),
            server.getInfo().getLastAppliedIndex()));
    begin(flushes);
  }
}
