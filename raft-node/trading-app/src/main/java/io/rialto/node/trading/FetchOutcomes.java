package io.rialto.node.trading;

import com.google.common.cache.CacheBuilder;
import io.rialto.node.machine.trading.QueryContext.Fetching;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.node.trading.quotes.QuoteUnavailableException.Reason;
import io.rialto.proto.shape.PriceProblems;
import java.util.Map;

/**
 * What became of each stock's latest fetch, for callers who wait for fresh prices. The state does
 * not show a failure, nor an answer that brought no newer price. Thread-safe.
 */
final class FetchOutcomes {
  /**
   * A stock's next scheduled fetch.
   *
   * @param dueMillis its log time, at the earliest
   * @param isQuiet whether the stock's market seems closed
   */
  record NextFetch(long dueMillis, boolean isQuiet) {}

  /** The longest wait for the budget or the schedule that a caller is asked to sit out. */
  private static final long WAIT_MILLIS_MAX = 310_000;

  /**
   * @param untilMillis up to which log time the outcome holds
   * @param failure empty if the source has answered
   */
  private record Outcome(long untilMillis, String failure) {}

  private final Map<String, Outcome> outcomes =
      CacheBuilder.newBuilder()
          .maximumSize(4L * TradingLimits.VALUED_SYMBOLS_MAX)
          .<String, Outcome>build()
          .asMap();

  private volatile Map<String, NextFetch> scheduled = Map.of();

  /** A quote has been applied, or the source has said that it has none. */
  void answered(String stock, long logTime) {
    outcomes.put(stock, new Outcome(logTime, ""));
  }

  /** A short wait for the budget is no failure. */
  void failed(String stock, QuoteUnavailableException failure, long logTime) {
    boolean isTurnToCome =
        failure.reason() == Reason.DESK_FULL
            || (failure.problem().equals(PriceProblems.BUDGET)
                && failure.pauseMillis() <= WAIT_MILLIS_MAX);
    if (isTurnToCome) {
      outcomes.remove(stock);
    } else {
      outcomes.put(stock, new Outcome(logTime + failure.pauseMillis(), failure.getMessage()));
    }
  }

  void scheduled(Map<String, NextFetch> byStock) {
    scheduled = byStock;
  }

  /** As {@code QueryContext.fetching}. */
  Fetching of(String stock, boolean hasOrders, long freshMillis, long sinceMillis, long logTime) {
    Outcome outcome = outcomes.getOrDefault(stock, new Outcome(0, ""));
    NextFetch next = scheduled.getOrDefault(stock, new NextFetch(logTime, false));
    if (!outcome.failure.isEmpty() && outcome.untilMillis >= sinceMillis) {
      return new Fetching.Failed(outcome.failure);
    }
    // An answer from far ahead was given before log time was rewound.
    if (outcome.failure.isEmpty()
        && outcome.untilMillis >= freshMillis
        && outcome.untilMillis - logTime < WAIT_MILLIS_MAX) {
      return new Fetching.Unchanged();
    }
    Fetching outlook =
        next.dueMillis - logTime > WAIT_MILLIS_MAX
            ? new Fetching.Failed(
                "it has open orders, and its next scheduled fetch is over 5 minutes away")
            : new Fetching.Pending(!hasOrders);
    return next.isQuiet ? new Fetching.Quiet(outlook) : outlook;
  }
}
