package io.rialto.node.sequencer;

import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The event loop on a thread of its own. Its queue has no bound, so that nobody who posts ever
 * blocks; what is posted is bounded where it is accepted (commands, entries in flight, quotes,
 * reads).
 */
public final class SequencerThread implements EventLoop {
  private static final int TASKS_A_TURN_MAX = 1_024;

  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
  private final FailStop failStop;
  private volatile Thread thread;
  private volatile boolean ended;

  /**
   * @param failStop ends the node if a task fails: nothing would be answered any more
   */
  public SequencerThread(FailStop failStop) {
    this.failStop = failStop;
  }

  @Override
  public void start(LongSupplier turn) {
    thread = Thread.ofPlatform().daemon().name("rialto-sequencer").unstarted(() -> run(turn));
    thread.start();
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (ended) {
      runLeft();
    }
  }

  @Override
  public void join(long millis) {
    try {
      if (thread != null) {
        thread.join(millis);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run(LongSupplier turn) {
    try {
      for (long waitMillis = 0; waitMillis != STOP; waitMillis = turn.getAsLong()) {
        runSome(waitMillis);
      }
      ended = true;
      runLeft();
    } catch (InterruptedException | RuntimeException | Error e) {
      failStop.halt(ExitCode.UNEXPECTED, "the sequencer failed", e);
    }
  }

  /** Waits for a task, at most so long, then runs what there is. */
  private void runSome(long waitMillis) throws InterruptedException {
    Runnable task = tasks.poll(waitMillis, TimeUnit.MILLISECONDS);
    for (int run = 0; task != null; run++) {
      task.run();
      task = run < TASKS_A_TURN_MAX ? tasks.poll() : null;
    }
  }

  private synchronized void runLeft() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }
}
