package io.rialto.node.trading;

import io.rialto.node.ingress.reads.Reads;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Ranking;
import io.rialto.node.process.Schedulers;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.proto.calls.Closing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps the latest rankings for their further pages. A large one can take longer than a query may,
 * so it is computed on a thread of its own while callers retry. It is then shared for a while, so
 * that viewers together take a fraction of one core. Thread-safe.
 */
final class Rankings {
  /** A large ranking is shared for so many times as long as it took to compute. */
  private static final int RANKING_SHARED_TIMES = 4;

  /** Rankings that are kept for their further pages; fewer if they are large. */
  private static final int RANKINGS_KEPT_MAX = 64;

  /** Long enough for the retry of the caller who asked for a large ranking. */
  private static final long RANKING_SHARED_MILLIS_MIN = 5_000;

  private final Supplier<StateView> views;

  /** Newest first. */
  private final Deque<Ranking> kept = new ArrayDeque<>();

  private final Shared current = new Shared();
  private final Shared stored = new Shared();

  Rankings(Supplier<StateView> views) {
    this.views = views;
  }

  synchronized Optional<Ranking> named(String id) {
    return kept.stream().filter(ranking -> ranking.id().equals(id)).findFirst();
  }

  /** Refuses as overloaded while a large one is being computed. */
  Ranking current(StateReader state) {
    return Ranking.isLarge(state)
        ? current.get(null, view -> keep(new Ranking(view)))
        : keep(new Ranking(state));
  }

  /** What its accounts hold. A small one is not kept, so that waiting callers displace none. */
  List<String> symbols(StateReader state) {
    return (Ranking.isLarge(state) ? current(state) : new Ranking(state)).symbols();
  }

  /** As {@link #current}, for a closing's. Large ones of several closings take turns. */
  Ranking stored(StateReader state, Closing closing) {
    return Ranking.isLarge(state)
        ? stored.get(closing, view -> new Ranking(view, closing))
        : new Ranking(state, closing);
  }

  /** One large ranking at a time. */
  private final class Shared {
    /** The latest one, or its failure; null before the first. */
    private CompletableFuture<Ranking> ranking;

    /** Whose it is; null for a current one. */
    private Closing closing;

    private volatile long untilNanos;

    synchronized Ranking get(Closing wanted, Function<StateReader, Ranking> computation) {
      if (ranking == null
          || (ranking.isDone() && System.nanoTime() - untilNanos > 0 && !isStored(wanted))) {
        closing = wanted;
        ranking =
            CompletableFuture.supplyAsync(
                () -> compute(computation), Schedulers.threadPerTask("rialto-ranking"));
      }
      Reads.require(
          ranking.isDone() && Objects.equals(closing, wanted)
              ? null
              : Refusal.overloaded("the ranking is being computed"));
      return ranking.join();
    }

    private boolean isStored(Closing wanted) {
      return wanted != null && wanted.equals(closing) && !ranking.isCompletedExceptionally();
    }

    private Ranking compute(Function<StateReader, Ranking> computation) {
      long beganNanos = System.nanoTime();
      try (StateView view = views.get()) {
        return computation.apply(view);
      } finally {
        long nowNanos = System.nanoTime();
        untilNanos =
            nowNanos
                + Math.max(
                    RANKING_SHARED_TIMES * (nowNanos - beganNanos),
                    TimeUnit.MILLISECONDS.toNanos(RANKING_SHARED_MILLIS_MIN));
      }
    }
  }

  private synchronized Ranking keep(Ranking ranking) {
    kept.addFirst(ranking);
    while (kept.size() > RANKINGS_KEPT_MAX
        || kept.stream().mapToInt(Ranking::size).sum() > 2 * MachineLimits.RANKED_MAX) {
      kept.removeLast();
    }
    return ranking;
  }
}
