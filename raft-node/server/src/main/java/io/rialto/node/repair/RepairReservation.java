package io.rialto.node.repair;

import io.rialto.proto.cluster.ReserveRepairReply;
import io.rialto.proto.cluster.ReserveRepairRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A voter's backing for one other node's repair. It has to last only while that node restarts:
 * afterwards its status says that it is rebuilding. Thread-safe.
 */
public final class RepairReservation {
  /** How long a voter backs a repair without hearing of it, which must cover a restart. */
  static final int REPAIR_RESERVATION_MILLIS = 60_000;

  private final Supplier<CompletableFuture<Boolean>> scrub;
  private final LongSupplier nanos;
  private String holder = "";
  private long renewedNanos;
  private CompletableFuture<Boolean> isClean = new CompletableFuture<>();

  /** The supplier starts a scrub, which completes with whether it left no damage. */
  RepairReservation(Supplier<CompletableFuture<Boolean>> scrub, LongSupplier nanos) {
    this.scrub = scrub;
    this.nanos = nanos;
  }

  /**
   * Throws {@link CompletionException} if the scrub has failed; the next request starts another.
   */
  public synchronized ReserveRepairReply answer(ReserveRepairRequest request) {
    boolean hasExpired =
        nanos.getAsLong() - renewedNanos > TimeUnit.MILLISECONDS.toNanos(REPAIR_RESERVATION_MILLIS);
    if (hasExpired || (request.getRelease() && holder.equals(request.getNodeId()))) {
      holder = "";
    }
    if (holder.isEmpty() && !request.getRelease()) {
      holder = request.getNodeId();
      isClean = scrub.get();
    }
    ReserveRepairReply.Builder reply = ReserveRepairReply.newBuilder().setReservedFor(holder);
    if (holder.equals(request.getNodeId())) {
      renewedNanos = nanos.getAsLong();
      if (isClean.isCompletedExceptionally() || !isClean.getNow(true)) {
        holder = "";
      }
      reply.setVerified(isClean.getNow(false));
    }
    return reply.build();
  }
}
