package io.rialto.node.raft.election;

import io.rialto.node.ops.Limits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a leader give leadership up that has entries and applies none, because its disk or its
 * machine hangs: the engine sees that its log grows and its followers answer, and would let it lead
 * for ever, while nobody gets a reply. The others are asked in turn, since in an election this
 * node, whose log is as long as theirs, might win again.
 *
 * <p>Looks come about once a second; of a longer pause between two only a second counts, because
 * then the whole process stood still. Called by one thread.
 */
public final class LeaderStallDetector {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderStallDetector.class);
  private static final long LOOK_MILLIS_MAX = 1_000;

  private final Supplier<List<String>> others;
  private final Function<String, CompletableFuture<Void>> handOver;
  private CompletableFuture<Void> handingOver = CompletableFuture.completedFuture(null);
  private int turn;
  private long appliedIndex;
  private long lookedNanos;
  private long standstillMillis;

  /**
   * Watches one node.
   *
   * @param others the ids of the other members that have a vote, as they are at the moment
   * @param handOver hands leadership to one of them; returns at once
   */
  public LeaderStallDetector(
      Supplier<List<String>> others, Function<String, CompletableFuture<Void>> handOver) {
    this.others = others;
    this.handOver = handOver;
  }

  /**
   * Hands leadership over if this node has led for too long without applying an entry.
   *
   * @param last the index of the latest entry in the log, committed or not
   * @param applied the index of the latest applied one
   */
  public void look(boolean leads, long last, long applied, long nowNanos) {
    boolean standsStill = leads && applied < last && applied == appliedIndex;
    long sinceLookMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - lookedNanos);
    standstillMillis =
        standsStill ? standstillMillis + Math.min(sinceLookMillis, LOOK_MILLIS_MAX) : 0;
    appliedIndex = applied;
    lookedNanos = nowNanos;
    if (standstillMillis >= Limits.APPLIED_MILLIS_MAX && handingOver.isDone()) {
      giveUp();
    }
  }

  private void giveUp() {
    List<String> successors = others.get();
    if (successors.isEmpty()) {
      return;
    }
    String next = successors.get(turn++ % successors.size());
    LOG.error(
        "standstill: this node leads and has applied nothing after entry {} for {} ms; it hands"
            + " leadership to {}",
        appliedIndex,
        standstillMillis,
        next);
    handingOver =
        handOver
            .apply(next)
            .whenComplete(
                (done, failure) -> {
                  if (failure != null) {
                    LOG.warn("leadership could not be handed to {}", next, failure);
                  }
                });
  }
}
