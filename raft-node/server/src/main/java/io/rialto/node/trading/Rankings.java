package io.rialto.node.trading;

import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Ranking;
import io.rialto.node.ops.Limits;
import io.rialto.node.sequencer.Refusal;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Computes rankings on query threads, one at a time, and keeps the latest for their further pages.
 * One that has more than a full page is shared for a while, so that viewers together take a
 * fraction of one core. Thread-safe.
 */
final class Rankings {
  private final ReentrantLock computing = new ReentrantLock(true);

  /** Newest first. */
  private final Deque<Ranking> kept = new ConcurrentLinkedDeque<>();

  private long sharedUntilNanos = System.nanoTime();

  Optional<Ranking> named(String id) {
    return kept.stream().filter(ranking -> ranking.id().equals(id)).findFirst();
  }

  /** Refuses as overloaded rather than hold a query thread behind a long computation. */
  Ranking current(StateReader state) {
    Reads.require(takeTurn() ? null : Refusal.overloaded("the ranking is being computed"));
    try {
      return System.nanoTime() - sharedUntilNanos < 0 ? kept.getFirst() : compute(state);
    } finally {
      computing.unlock();
    }
  }

  private Ranking compute(StateReader state) {
    long beganNanos = System.nanoTime();
    Ranking ranking = new Ranking(state);
    long nowNanos = System.nanoTime();
    if (ranking.size() > MachineLimits.PAGE_SIZE_MAX) {
      sharedUntilNanos = nowNanos + Limits.RANKING_SHARED_TIMES * (nowNanos - beganNanos);
    }
    kept.addFirst(ranking);
    while (kept.size() > Limits.RANKINGS_KEPT_MAX
        || kept.stream().mapToInt(Ranking::size).sum() > 2 * MachineLimits.RANKED_MAX) {
      kept.removeLast();
    }
    return ranking;
  }

  private boolean takeTurn() {
    try {
      return computing.tryLock(Limits.RANKING_WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
