package io.rialto.node.raft.ratis;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Holds each snapshot transfer back until the snapshot has been verified. Ratis' own digest covers
 * only the network: it is computed from whatever the disk returns. For one sender's thread.
 */
final class SnapshotClearance {
  /**
   * How long a verdict counts: a clearance must be fresh, and a refusal must not cause a busy loop.
   */
  private static final long VERDICT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private record Verdict(SnapshotInfo snapshot, boolean isIntact, long nanos) {}

  private final SnapshotSource source;
  private CompletableFuture<Verdict> pending;

  SnapshotClearance(SnapshotSource source) {
    this.source = source;
  }

  /**
   * The snapshot to send now, or null. It may be older than the newest, which could otherwise
   * change during every verification.
   */
  SnapshotInfo cleared(SnapshotInfo newest) {
    if (pending == null || (pending.isDone() && isOutdated(pending.join(), newest))) {
      pending =
          source
              .verify(newest)
              .thenApply(isIntact -> new Verdict(newest, isIntact, System.nanoTime()));
    }
    Verdict verdict = pending.getNow(null);
    if (verdict == null || !verdict.isIntact()) {
      return null;
    }
    reset();
    return verdict.snapshot();
  }

  /** The follower needs no snapshot any more. */
  void reset() {
    pending = null;
  }

  private static boolean isOutdated(Verdict verdict, SnapshotInfo newest) {
    return System.nanoTime() - verdict.nanos() > VERDICT_NANOS
        || (!verdict.isIntact() && verdict.snapshot().getIndex() != newest.getIndex());
  }
}
