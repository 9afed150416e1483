package io.rialto.node.trading;

import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.proto.cluster.PriceHealth;
import io.rialto.proto.shape.PriceProblems;
import io.rialto.proto.trading.MissingPrice;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which stocks have open orders, which of them get no price, and why. Symbols are as in {@link
 * Stocks#keyOf}. Thread-safe.
 *
 * <p>The reason BUDGET needs a wait of 10 s or more, or of over 73 s for a slot of the {@link
 * Timetable}. Such a wait is ordinary when many people order at once, so for three minutes it is
 * shown only beside the order, unless the proxy knows that it will last longer.
 */
final class OrderChecks {
  /** Reasons that can concern one symbol while others have prices. */
  private static final Set<String> OF_ONE_SYMBOL =
      Set.of(
          PriceProblems.SOURCE_ERROR,
          PriceProblems.NO_SOURCE_TIME,
          PriceProblems.SOURCE_TIME_AHEAD);

  /** Who is told of a failure. */
  private enum Notice {
    NOBODY,
    /** It is shown beside the order. */
    OWNER,
    /** It is in the cluster's status too. */
    EVERYBODY
  }

  private record Failure(String reason, long sinceMillis, boolean isFinal, Notice notice) {}

  private final Map<String, Failure> failures = new TreeMap<>();
  private Set<String> armed = Set.of();

  /** Whether other symbols would have failed in the same way. */
  static boolean concernsAll(QuoteUnavailableException failure) {
    return !isFinal(failure) && !OF_ONE_SYMBOL.contains(failure.problem());
  }

  private static boolean isFinal(QuoteUnavailableException failure) {
    return failure.reason() == QuoteUnavailableException.Reason.REJECTED;
  }

  synchronized void follow(Collection<String> symbols) {
    armed = Set.copyOf(symbols);
    failures.keySet().retainAll(armed);
  }

  synchronized boolean isArmed(String symbol) {
    return armed.contains(symbol);
  }

  /**
   * A quote has arrived.
   *
   * @param unusableReason why it can fill nothing, or empty
   */
  synchronized void priced(String symbol, String unusableReason, long now) {
    if (unusableReason.isEmpty()) {
      failures.remove(symbol);
    } else if (isArmed(symbol)) {
      failures.put(
          symbol, new Failure(unusableReason, since(symbol, now), false, Notice.EVERYBODY));
    }
  }

  synchronized void failed(String symbol, QuoteUnavailableException failure, long now) {
    // At a full desk, symbols take turns.
    if (isArmed(symbol) && failure.reason() != QuoteUnavailableException.Reason.DESK_FULL) {
      long since = since(symbol, now);
      Notice notice =
          failure.problem().equals(PriceProblems.BUDGET)
              ? ofBudgetWait(now + failure.pauseMillis() - since)
              : Notice.EVERYBODY;
      failures.put(symbol, new Failure(failure.problem(), since, isFinal(failure), notice));
    }
  }

  private static Notice ofBudgetWait(long waitMillis) {
    if (waitMillis >= TradingLimits.BUDGET_WAIT_ALARM_MILLIS) {
      return Notice.EVERYBODY;
    }
    return waitMillis >= TradingLimits.BUDGET_WAIT_REPORTED_MILLIS ? Notice.OWNER : Notice.NOBODY;
  }

  /** Its next fetch is more than a minute overdue. To be repeated for as long as that lasts. */
  synchronized void waitsForBudget(String symbol, long now) {
    Failure earlier = failures.get(symbol);
    if (isArmed(symbol) && (earlier == null || earlier.notice() != Notice.EVERYBODY)) {
      long since = since(symbol, now);
      Notice notice =
          now - since < TradingLimits.BUDGET_WAIT_ALARM_MILLIS ? Notice.OWNER : Notice.EVERYBODY;
      failures.put(symbol, new Failure(PriceProblems.BUDGET, since, false, notice));
    }
  }

  private long since(String symbol, long now) {
    Failure earlier = failures.get(symbol);
    return earlier == null ? now : earlier.sinceMillis();
  }

  /** By symbol. */
  synchronized List<MissingPrice> missing() {
    return failures.entrySet().stream()
        .filter(entry -> entry.getValue().notice() != Notice.NOBODY)
        .map(
            entry ->
                MissingPrice.newBuilder()
                    .setSymbol(entry.getKey())
                    .setReason(entry.getValue().reason())
                    .setSinceMillis(entry.getValue().sinceMillis())
                    .build())
        .toList();
  }

  /** Adds the unchecked symbols to what is known of the proxy. An ordinary wait is none. */
  synchronized void describe(PriceHealth.Builder health) {
    if (!armed.isEmpty() && (health.getProxySilent() || health.getHttpSource().getKeyRejected())) {
      health
          .setUncheckedSymbols(armed.size())
          .setUncheckedReason(
              health.getProxySilent() ? PriceProblems.PROXY_DOWN : PriceProblems.KEY_REJECTED);
      return;
    }
    List<Failure> serious =
        failures.values().stream().filter(failure -> failure.notice() == Notice.EVERYBODY).toList();
    List<String> reasons =
        serious.stream().filter(failure -> !failure.isFinal()).map(Failure::reason).toList();
    boolean allFail = serious.size() == armed.size();
    health.setUncheckedSymbols(reasons.size());
    reasons.stream()
        .filter(reason -> !OF_ONE_SYMBOL.contains(reason))
        .findFirst()
        .or(() -> reasons.stream().filter(reason -> allFail).findFirst())
        .ifPresent(health::setUncheckedReason);
  }
}
