package io.rialto.node.raft.fitness;

import io.rialto.node.raft.RaftLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a leader transfers leadership, and to whom. The successor is always named, because
 * this node's log is as long as any, and it might win an open election again.
 *
 * <p>A transfer needs nothing of this node's disk: the successor is elected by the others, even if
 * this node hangs while it stores the new term. Called by one thread, about once a second.
 */
final class HandOver {
  /** The first pause between a sick leader's attempts to hand over; it then doubles. */
  private static final long HAND_OVER_BACKOFF_MILLIS_MIN = 5_000;

  private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);

  private final Peers peers;
  private final Function<String, CompletableFuture<Void>> transfer;

  /** The one that was asked last comes last. */
  private final List<String> asked = new ArrayList<>();

  private CompletableFuture<Void> attempt = CompletableFuture.completedFuture(null);
  private long backoffMillis;
  private long dueNanos;

  HandOver(Peers peers, Function<String, CompletableFuture<Void>> transfer) {
    this.peers = peers;
    this.transfer = transfer;
  }

  /** This node has no reason to hand over. */
  void healthy() {
    backoffMillis = 0;
    asked.clear();
  }

  /**
   * This leader is sick but serves. Ratis refuses commands during an attempt, so attempts back off,
   * and go only to a peer that has been fit since they were due: it may have fallen sick as well.
   */
  void toFitPeer(String reason, long nowNanos) {
    if (backoffMillis == 0) {
      backoffMillis = HAND_OVER_BACKOFF_MILLIS_MIN;
      dueNanos = nowNanos;
    }
    Stream<String> fit =
        peers.ids().stream()
            .filter(id -> peers.isFit(id, nowNanos) && peers.wasHeardSince(id, dueNanos));
    if (askOneOf(fit, reason, nowNanos)) {
      dueNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(backoffMillis);
      backoffMillis = Math.min(2 * backoffMillis, RaftLimits.HAND_OVER_BACKOFF_MILLIS_MAX);
    }
  }

  /**
   * This leader serves no commands, so there is nothing to lose: all are asked in turn, the fit
   * first.
   */
  void toAnyPeer(String reason, long nowNanos) {
    askOneOf(peers.ids().stream(), reason, nowNanos);
  }

  private boolean askOneOf(Stream<String> candidates, String reason, long nowNanos) {
    Optional<String> best =
        candidates.min(
            Comparator.<String>comparingInt(asked::indexOf)
                .thenComparing(id -> !peers.isFit(id, nowNanos))
                .thenComparing(id -> !peers.keepsUp(id, nowNanos)));
    if (best.isEmpty() || !attempt.isDone()) {
      return false;
    }
    String successor = best.get();
    asked.remove(successor);
    asked.add(successor);
    attempt =
        transfer
            .apply(successor)
            .exceptionally(
                failure -> {
                  LOG.warn(
                      "the transfer of leadership to {} was not confirmed: {}",
                      successor,
                      failure.toString());
                  return null;
                });
    LOG.warn("{}; transferring leadership to {}", reason, successor);
    return true;
  }
}
