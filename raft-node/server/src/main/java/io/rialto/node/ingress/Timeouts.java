package io.rialto.node.ingress;

import io.grpc.Context;
import io.grpc.Deadline;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.proto.trading.CommandBatch;
import java.util.concurrent.TimeUnit;

/**
 * For how long from now the caller of the current gRPC call waits, in nanoseconds. gRPC passes a
 * deadline on with a forwarded call, and the calls of a batch have that of the batch.
 */
final class Timeouts {
  private Timeouts() {}

  static long ofCall() {
    Deadline deadline = Context.current().getDeadline();
    return deadline == null ? Sequencer.NO_TIMEOUT : deadline.timeRemaining(TimeUnit.NANOSECONDS);
  }

  /** For a batch that has just been read from the current stream. */
  static long of(CommandBatch batch) {
    long millis = Integer.toUnsignedLong(batch.getTimeoutMillis());
    return millis == 0 ? ofCall() : Math.min(ofCall(), TimeUnit.MILLISECONDS.toNanos(millis));
  }
}
