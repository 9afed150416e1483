package io.rialto.node.raft.snapshot;

import io.rialto.node.process.ExitCode;
import io.rialto.node.process.FailStop;
import io.rialto.node.process.Schedulers;
import io.rialto.node.raft.EngineOrders;
import io.rialto.node.raft.apply.MachineHost;
import io.rialto.node.raft.apply.Upkeep;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes memtables and makes snapshots when {@link Upkeep} says that they are due and it is this
 * node's turn, on a thread of its own.
 */
public final class SnapshotScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotScheduler.class);

  // More often than turns change, so that none is missed.
  private static final long MAINTAIN_MILLIS = Turns.TURN_MILLIS / 2;

  private final MachineHost host;
  private final Upkeep upkeep;
  private final Turns turns;
  private final Stragglers stragglers;
  private final EngineOrders orders;
  private final FailStop failStop;
  private final ScheduledExecutorService thread = Schedulers.daemon("raft-maintenance");
  private volatile boolean closing;

  public SnapshotScheduler(
      MachineHost host,
      Upkeep upkeep,
      Turns turns,
      Stragglers stragglers,
      EngineOrders orders,
      FailStop failStop) {
    this.host = host;
    this.upkeep = upkeep;
    this.turns = turns;
    this.stragglers = stragglers;
    this.orders = orders;
    this.failStop = failStop;
  }

  public void start() {
    thread.scheduleWithFixedDelay(
        this::maintain, MAINTAIN_MILLIS, MAINTAIN_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** A snapshot is made beside applying, after a flush, so that it is little more than links. */
  private void maintain() {
    try {
      host.requireSound();
      boolean isDue = upkeep.isSnapshotDue() || upkeep.isFlushDue();
      if (!isDue || (!turns.isMine() && !upkeep.isFlushOverdue())) {
        return;
      }
      boolean snapshot =
          upkeep.isSnapshotDue()
              && !host.isStateDamaged()
              && (upkeep.isSnapshotOverdue() || !stragglers.needLog());
      if (snapshot || upkeep.isFlushDue()) {
        upkeep.flushBegins();
        host.flush();
      }
      if (snapshot && !closing) {
        upkeep.snapshotBegins();
        host.makeSnapshot();
        requestSnapshot();
      }
    } catch (RuntimeException e) {
      // Nobody would call again: the log would grow without end.
      if (!closing) {
        failStop.halt(ExitCode.UNEXPECTED, "the upkeep failed", e);
      }
    }
  }

  /** One that does not come about is due again later. */
  private void requestSnapshot() {
    orders
        .snapshot()
        .whenComplete(
            (index, failure) -> {
              if (failure != null) {
                LOG.warn("no snapshot was taken", failure);
              }
            });
  }

  /**
   * Takes a snapshot now, whether one is due or not. Any thread.
   *
   * @return the newest snapshot's log index; fails if none came about
   */
  public CompletableFuture<Long> takeSnapshot() {
    try {
      return CompletableFuture.supplyAsync(this::makeSnapshot, thread).thenCompose(taken -> taken);
    } catch (RejectedExecutionException stopping) {
      return CompletableFuture.failedFuture(stopping);
    }
  }

  /** Blocks: Ratis accepts the request under a lock that a write to the log may hold. */
  private CompletableFuture<Long> makeSnapshot() {
    host.flush();
    host.makeSnapshot();
    if (host.isStateDamaged()) {
      throw new IllegalStateException("this node's database is damaged, so it takes no snapshot");
    }
    return orders.snapshot();
  }

  @Override
  public void close() {
    closing = true;
    thread.shutdown();
  }
}
