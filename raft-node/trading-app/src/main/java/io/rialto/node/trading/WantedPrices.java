package io.rialto.node.trading;

import io.rialto.node.trading.quotes.QuoteLimits;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Held symbols that somebody looks at, which take turns at being refreshed. The ranking's go first,
 * and have a bound of their own. Thread-safe.
 *
 * <p>When the leader serves a portfolio or a ranking, it keeps the symbols in it fresh for the next
 * 30 s. Other nodes do not, so only a linearizable read has this effect. A symbol is fetched if it
 * has no open orders and its quote is older than a minute, or than a shorter price interval. Four
 * are fetched at a time. Every held symbol has the same turn, so a trader who holds very many slows
 * the refresh of all.
 */
final class WantedPrices {
  /** For how long one look at an account or the ranking keeps its symbols fresh. */
  private static final int VALUATION_LOOK_MILLIS = 30_000;

  /** Requests for held symbols in flight, and so begun in one refresh. */
  private static final int VALUATIONS_OUTSTANDING_MAX = 4;

  record Want(String symbol, long lookedNanos) {}

  /** In the order of their turns. */
  private final Map<String, Want> wants = new LinkedHashMap<>();

  /** When a ranking last showed each of its symbols. */
  private final Map<String, Long> rankedNanos = new HashMap<>();

  /** Until when a symbol has no further turn. */
  private final Map<String, Long> restingNanos = new HashMap<>();

  private final Set<String> inFlight = new HashSet<>();
  private final LongSupplier nanos;
  private Long pausedUntilNanos;

  /** Since when the budget has kept some symbol waiting; null if it does not. */
  private Long shortSinceNanos;

  WantedPrices(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** As {@code QueryContext.wantPrices}. */
  synchronized void want(String user, Collection<String> symbols) {
    long now = expire();
    for (String symbol : symbols) {
      if (user.isEmpty()
          && (rankedNanos.size() < TradingLimits.VALUED_SYMBOLS_MAX
              || rankedNanos.containsKey(symbol))) {
        rankedNanos.put(symbol, now);
      }
      if (rankedNanos.containsKey(symbol)
          || wants.containsKey(symbol)
          || wants.size() < TradingLimits.VALUED_SYMBOLS_MAX) {
        wants.put(symbol, new Want(symbol, now));
      }
    }
  }

  /**
   * Those to fetch now. Each must be {@linkplain #served served} or {@linkplain #refused refused}.
   */
  synchronized List<Want> take(Predicate<String> needsPrice) {
    long now = expire();
    if (pausedUntilNanos != null && pausedUntilNanos - now > 0) {
      return List.of();
    }
    List<Want> taken =
        wants.values().stream()
            .filter(
                want ->
                    !restingNanos.containsKey(want.symbol()) && !inFlight.contains(want.symbol()))
            .sorted(Comparator.comparing(want -> !rankedNanos.containsKey(want.symbol())))
            .filter(want -> needsPrice.test(want.symbol()))
            .limit(VALUATIONS_OUTSTANDING_MAX - inFlight.size())
            .toList();
    taken.forEach(want -> inFlight.add(want.symbol()));
    if (inFlight.isEmpty()) {
      shortSinceNanos = null;
    }
    return taken;
  }

  /** Whether symbols have been waiting for the budget for long enough to report it. */
  synchronized boolean isWaitingForBudget() {
    return shortSinceNanos != null
        && nanos.getAsLong() - shortSinceNanos
            >= TimeUnit.MILLISECONDS.toNanos(TradingLimits.BUDGET_WAIT_REPORTED_MILLIS);
  }

  /** The symbol has had its turn, with a quote or without, and goes behind all others. */
  synchronized void served(String symbol, long restMillis) {
    inFlight.remove(symbol);
    restingNanos.put(symbol, nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(restMillis));
    Want want = wants.remove(symbol);
    if (want != null) {
      wants.put(symbol, want);
    }
  }

  /** No symbol can be fetched at present. This one keeps its place. */
  synchronized void refused(String symbol, boolean isByBudget) {
    if (!isByBudget) {
      shortSinceNanos = null;
    } else if (shortSinceNanos == null) {
      shortSinceNanos = nanos.getAsLong();
    }
    inFlight.remove(symbol);
    pausedUntilNanos =
        nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(QuoteLimits.RETRY_QUOTE_MILLIS_MAX);
  }

  /** This node leads no more, and will not hear of its requests. */
  synchronized void forgetInFlight() {
    inFlight.clear();
    shortSinceNanos = null;
  }

  private long expire() {
    long now = nanos.getAsLong();
    long keptNanos = TimeUnit.MILLISECONDS.toNanos(VALUATION_LOOK_MILLIS);
    wants.values().removeIf(want -> now - want.lookedNanos() > keptNanos);
    rankedNanos.values().removeIf(looked -> now - looked > keptNanos);
    restingNanos.values().removeIf(until -> until - now <= 0);
    return now;
  }
}
