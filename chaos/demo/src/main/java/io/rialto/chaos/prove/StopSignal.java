package io.rialto.chaos.prove;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Delays the exit after SIGINT or SIGTERM, so that a run can check what it has sent. */
final class StopSignal implements AutoCloseable {

  /** Without a quorum, no verdict would ever come. */
  private static final Duration VERDICT_WAIT_MAX = Duration.ofSeconds(30);

  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean isReceived;

  StopSignal() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::awaitVerdict, "stop-prove"));
  }

  boolean isReceived() {
    return isReceived;
  }

  private void awaitVerdict() {
    if (closed.getCount() == 0) {
      return;
    }
    isReceived = true;
    long seconds = VERDICT_WAIT_MAX.toSeconds();
    System.err.println("prove: stopping; checking what was sent, for at most " + seconds + " s");
    try {
      if (!closed.await(seconds, TimeUnit.SECONDS)) {
        System.err.println("prove: stopped without a verdict");
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
