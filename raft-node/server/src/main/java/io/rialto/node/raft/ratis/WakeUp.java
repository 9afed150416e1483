package io.rialto.node.raft.ratis;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Lets one thread rest until it is signalled. A signal that comes before the rest ends it at once:
 * the engine's own (3.3.1) is lost then, and an entry would wait for the next event or heartbeat.
 */
final class WakeUp extends AwaitForSignal {
  private final Semaphore signals = new Semaphore(0);
  private final long restNanosMin;

  /**
   * @param name what {@link #toString} begins with
   * @param restMin replaces any shorter timeout, for a thread that polls although it is signalled
   */
  WakeUp(Object name, Duration restMin) {
    super(name);
    restNanosMin = restMin.toNanos();
  }

  @Override
  public void await() throws InterruptedException {
    signals.acquire();
    signals.drainPermits();
  }

  /** Ends early, and then with true, if there was a signal since the last rest ended. */
  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    boolean signalled =
        signals.tryAcquire(Math.max(restNanosMin, unit.toNanos(time)), TimeUnit.NANOSECONDS);
    signals.drainPermits();
    return signalled;
  }

  @Override
  public void signal() {
    signals.release();
  }
}
