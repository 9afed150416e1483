package io.rialto.node.ingress.reads;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.rialto.node.application.WatchLimits;
import io.rialto.node.sequencer.Refusal;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets a scanning thread wait until its call can take more, so that a scan's memory is constant
 * however slowly its reader reads.
 */
public final class Readiness {
  private final ServerCallStreamObserver<?> call;
  private final Supplier<Refusal> revocation;

  /** To be made before the service method returns. */
  public Readiness(ServerCallStreamObserver<?> call) {
    this(call, () -> null);
  }

  /** For a scan that {@link #await} fails once {@code revocation} gives a refusal. */
  public Readiness(ServerCallStreamObserver<?> call, Supplier<Refusal> revocation) {
    this.call = call;
    this.revocation = revocation;
    call.setOnReadyHandler(this::changed);
    call.setOnCancelHandler(this::changed);
  }

  /** True once the call takes more; false if it is over, or its reader has stalled for too long. */
  public boolean await() {
    return await(() -> ReadLimits.SCAN_STALL_MILLIS_MAX);
  }

  /** The same with another limit for a stall, which may change meanwhile. */
  public synchronized boolean await(LongSupplier stallMillisMax) {
    long begunNanos = System.nanoTime();
    while (!call.isCancelled() && !call.isReady()) {
      long leftMillis =
          stallMillisMax.getAsLong()
              - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
      if (leftMillis <= 0) {
        return false;
      }
      try {
        // A watch that is held back for the sake of other calls gets no event.
        wait(Math.min(leftMillis, WatchLimits.WATCH_PAUSE_MILLIS));
      } catch (InterruptedException stopping) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    Reads.require(revocation.get());
    return !call.isCancelled();
  }

  /** What a reader is told whose scan was given up. */
  public static Status stalled() {
    return Status.ABORTED.withDescription("nothing was read for too long, or the node is stopping");
  }

  private synchronized void changed() {
    notifyAll();
  }
}
