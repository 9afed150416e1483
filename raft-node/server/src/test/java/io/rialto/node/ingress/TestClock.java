package io.rialto.node.ingress;

import io.rialto.node.clock.NodeClock;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The system's clocks, which a test moves on instead of waiting for a timeout. */
public final class TestClock implements NodeClock {
  private final AtomicLong skippedMillis = new AtomicLong();
  private final AtomicLong suspendedMillis = new AtomicLong();
  private volatile long errorMillis;

  /** So much time passes at once. */
  public void skip(long millis) {
    skippedMillis.addAndGet(millis);
  }

  /** So much time passes, but not on the monotonic clock. */
  public void suspend(long millis) {
    suspendedMillis.addAndGet(millis);
  }

  /** Sets the wall clock alone. */
  public void wrongBy(long millis) {
    errorMillis = millis;
  }

  @Override
  public long millis() {
    return SYSTEM.millis() + skippedMillis.get() + suspendedMillis.get() + errorMillis;
  }

  @Override
  public long nanos() {
    return SYSTEM.nanos() + TimeUnit.MILLISECONDS.toNanos(skippedMillis.get());
  }

  @Override
  public OptionalLong uptimeMillis() {
    return OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(nanos()) + suspendedMillis.get());
  }
}
