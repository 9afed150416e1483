package io.rialto.node.raft.fitness;

import com.sun.management.OperatingSystemMXBean;
import io.rialto.ratis.PatchContext;
import io.rialto.ratis.PatchContext.Flushes;
import java.lang.management.ManagementFactory;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftServer;

/**
 * Measures a node. It must have a thread of its own: by how much it wakes late is how long threads
 * wait for a CPU. It takes none of Ratis' locks, which a thread may hold while it waits for a hung
 * disk.
 */
final class Sampler implements Runnable {
  /** Well below the 100 ms in which Linux enforces a CPU limit. */
  private static final long DELAY_MILLIS = 25;

  /** Longer by that period, so it meets a CPU limit in the same phase and is just as late. */
  private static final long IDLE_DELAY_MILLIS = DELAY_MILLIS + 100;

  private final OperatingSystemMXBean system =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private final RaftServer.Division server;
  private final PatchContext log;
  private final Consumer<Sample> listener;
  private final ScheduledExecutorService thread;
  private long delayMillis = DELAY_MILLIS;
  private Flushes flushesBefore;
  private long cpuNanosBefore;
  private long startNanos;
  private int runs;

  Sampler(RaftServer.Division server, Consumer<Sample> listener, ScheduledExecutorService thread) {
    this.thread = thread;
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

  /** It goes on until its thread is shut down. */
  void schedule() {
    thread.schedule(this, delayMillis, TimeUnit.MILLISECONDS);
  }

  @Override
  public void run() {
    runs++;
    long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startNanos);
    if (micros >= TimeUnit.SECONDS.toMicros(1)) {
      endSample(micros);
    }
    schedule();
  }

  private void endSample(long micros) {
    Flushes flushes = log.flushes();
    long fsyncs = flushes.count() - flushesBefore.count();
    Sample sample =
        new Sample(
            fsyncs,
            TimeUnit.NANOSECONDS.toMicros(flushes.nanos() - flushesBefore.nanos())
                / Math.max(1, fsyncs),
            !log.lastWrite().isDone(),
            Math.max(0, micros / runs - TimeUnit.MILLISECONDS.toMicros(delayMillis)),
            (system.getProcessCpuTime() - cpuNanosBefore) / micros,
            server.getRaftLog().getLastCommittedIndex(),
            server.getInfo().getLastAppliedIndex());
    listener.accept(sample);
    delayMillis = sample.isIdle() ? IDLE_DELAY_MILLIS : DELAY_MILLIS;
    begin(flushes);
  }
}
