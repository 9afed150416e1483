package io.rialto.node.trading;

import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Ranking;
import io.rialto.node.ops.Limits;
import io.rialto.node.ops.Schedulers;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps the latest rankings for their further pages. A large one can take longer than a query may,
 * so it is computed on a thread of its own while callers retry. It is then shared for a while, so
 * that viewers together take a fraction of one core. Thread-safe.
 */
final class Rankings {
  private final Supplier<StateView> views;

  /** Newest first. */
  private final Deque<Ranking> kept = new ArrayDeque<>();

  /** The latest large one, or its failure; null before the first. */
  private CompletableFuture<Ranking> shared;

  private volatile long sharedUntilNanos;

  Rankings(Supplier<StateView> views) {
    this.views = views;
  }

  synchronized Optional<Ranking> named(String id) {
    return kept.stream().filter(ranking -> ranking.id().equals(id)).findFirst();
  }

  /** Refuses as overloaded while a large one is being computed. */
  Ranking current(StateReader state) {
    return Ranking.isLarge(state) ? large() : keep(new Ranking(state));
  }

  private synchronized Ranking large() {
    if (shared == null || (shared.isDone() && System.nanoTime() - sharedUntilNanos > 0)) {
      shared =
          CompletableFuture.supplyAsync(
              this::computeLarge, Schedulers.threadPerTask("rialto-ranking"));
    }
    Reads.require(shared.isDone() ? null : Refusal.overloaded("the ranking is being computed"));
    return shared.join();
  }

  private Ranking computeLarge() {
    long beganNanos = System.nanoTime();
    try (StateView view = views.get()) {
      return keep(new Ranking(view));
    } finally {
      long nowNanos = System.nanoTime();
      sharedUntilNanos =
          nowNanos
              + Math.max(
                  Limits.RANKING_SHARED_TIMES * (nowNanos - beganNanos),
                  TimeUnit.MILLISECONDS.toNanos(Limits.RANKING_SHARED_MILLIS_MIN));
    }
  }

  private synchronized Ranking keep(Ranking ranking) {
    kept.addFirst(ranking);
    while (kept.size() > Limits.RANKINGS_KEPT_MAX
        || kept.stream().mapToInt(Ranking::size).sum() > 2 * MachineLimits.RANKED_MAX) {
      kept.removeLast();
    }
    return ranking;
  }
}
