package io.rialto.quoteproxy.legacy;

import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.quoteproxy.Limits;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;

/**
 * The way to a price, put together: tries, each in its turn, each with one hit or two, past the
 * breaker, counted. Any thread.
 */
public final class SourceFront implements AutoCloseable {

  private final Upstream source;
  private final CircuitBreaker breaker;
  private final HitCounts counts = new HitCounts();
  private final LatestLatencies latencies = new LatestLatencies();
  private final PersistentFetch fetch;

  /**
   * Connects to nothing yet.
   *
   * @param source is closed with this
   * @param hedging when to make a second hit; empty for never
   * @param timer for pauses, spacing and time-outs; stays the caller's to close
   * @param nanoTime a monotonic clock, by which the breaker goes
   */
  public SourceFront(
      Upstream source,
      SourceOptions options,
      Optional<HedgeOptions> hedging,
      ScheduledExecutorService timer,
      LongSupplier nanoTime) {
    this.source = source;
    this.breaker = new CircuitBreaker(nanoTime);
    HitLimiter limiter =
        new HitLimiter(
            options.connectionsMax(), options.hitsPerSecondMax(), Limits.QUEUED_HITS_MAX, timer);
    PriceSource hits = admitted(CountedSource.ofHits(source, counts, latencies));
    Attempt attempt =
        hedging
            .map(chosen -> hedged(chosen, limiter, hits, timer))
            .orElseGet(() -> Attempt.single(limiter, hits));
    int attemptsMax = metered().isPresent() ? 1 : Limits.ATTEMPTS_MAX;
    this.fetch = new PersistentFetch(attempt, attemptsMax, breaker, timer);
  }

  /** What the source does not admit is no hit, and tells the breaker nothing. */
  private PriceSource admitted(CountedSource counted) {
    PriceSource guarded = new GuardedSource(counted, breaker);
    return new PriceSource() {
      @Override
      public CompletableFuture<LegacyQuote> hit(LegacyRequest request) {
        return hit(request, Demand.Want.WAITED_FOR);
      }

      @Override
      public CompletableFuture<LegacyQuote> hit(LegacyRequest request, Demand.Want want) {
        return source.admit(request, want, guarded);
      }
    };
  }

  /** See {@link Upstream#metered}. */
  public Optional<HttpSourceStatus> metered() {
    return source.metered();
  }

  /** What the hits since the start have cost. */
  public long costCents() {
    return metered().isPresent() ? 0 : counts.hits() * Limits.HIT_COST_CENTS;
  }

  private Attempt hedged(
      HedgeOptions chosen, HitLimiter limiter, PriceSource hits, ScheduledExecutorService timer) {
    return new HedgedAttempt(
        limiter,
        hits,
        admitted(CountedSource.ofHedges(source, counts, latencies)),
        new HedgeDelay(latencies, chosen.percentile())::millis,
        new HedgeBudget(chosen.budgetPercent()),
        counts,
        timer);
  }

  /**
   * Fetches one price. Never blocks.
   *
   * @param demand asked before each hit; once it wants none, no further hit is made
   * @return the checked reply; fails with the {@link SourceException} of the last try, of any kind
   *     but PROBED
   */
  public CompletableFuture<LegacyQuote> fetch(LegacyRequest request, Demand demand) {
    return fetch.fetch(request, demand);
  }

  public HitCounts counts() {
    return counts;
  }

  /** Of hits that brought a price: connecting and all, without the wait for their turn. */
  public LatestLatencies latencies() {
    return latencies;
  }

  public CircuitBreaker breaker() {
    return breaker;
  }

  /** Ends all hits under way: they fail as GONE. */
  @Override
  public void close() throws IOException {
    source.close();
  }
}
