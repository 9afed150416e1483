package io.rialto.node.trading;

import io.rialto.node.machine.trading.PriceReader.ClosingFetch;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.trading.quotes.QuoteSource;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.shape.PriceProblems;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The quotes that no command asks for: those of armed symbols, of closings and of holdings that
 * somebody looks at. Confined to the sequencer's thread.
 */
final class QuoteRefreshes {

  /** Of 2 to the power of 32: multiplied by it, numbers that are close lie far apart. */
  private static final int GOLDEN_RATIO = 0x9E3779B9;

  private final ReplicatedMachine machine;
  private final QuoteSource source;
  private final QuoteLookups lookups;
  private final QuotePolicy policy;
  private final PriceBoard prices;
  private final OrderChecks checks;
  private final WantedPrices wanted;
  private final Stocks stocks;

  /** The held symbols for which valuations are in flight, by the spelling that is fetched. */
  private final Map<String, String> valued = new HashMap<>();

  /** Null until a term's first refresh. */
  private ScheduledFetches scheduled;

  QuoteRefreshes(
      ReplicatedMachine machine,
      QuoteSource source,
      QuoteLookups lookups,
      QuotePolicy policy,
      PriceBoard prices,
      OrderChecks checks,
      WantedPrices wanted) {
    this.machine = machine;
    this.source = source;
    this.lookups = lookups;
    this.policy = policy;
    this.prices = prices;
    this.checks = checks;
    this.wanted = wanted;
    this.stocks = new Stocks(machine);
  }

  /**
   * Fetches the armed symbols and a closing's that are due, and then held ones that somebody looks
   * at.
   */
  void refresh(List<ArmedSymbol> armed, List<ClosingFetch> closing, long logTime) {
    TradingStatus status = TradingStatus.of(machine.standing());
    boolean isNextPrice = status.fillsAtNextPrice();
    checks.follow(armed.stream().map(symbol -> stocks.keyOf(symbol.symbol())).toList());
    // A new leader goes on where the last one stopped.
    Map<String, Long> fetched =
        scheduled == null && isNextPrice ? machine.withMachine(Trading::quoteTimes) : Map.of();
    if (scheduled == null) {
      scheduled = new ScheduledFetches(source, lookups::send, prices, checks);
      policy.follow(scheduled);
    }
    scheduled.refresh(
        stocks.wishes(isNextPrice ? armed : List.of(), closing),
        status,
        stock -> fetched.getOrDefault(stock, logTime),
        logTime);
    lookups.outcomes().scheduled(scheduled.nextFetches());
    policy.expect(
        isNextPrice ? scheduled.load() : armed.size(),
        isNextPrice ? OptionalInt.empty() : closingLoad(status.rules(), closing, logTime));
    if (!isNextPrice) {
      refreshTriggers(armed, logTime);
    }
    refreshHoldings(logTime);
  }

  private OptionalInt closingLoad(Rules rules, List<ClosingFetch> closing, long logTime) {
    if (closing.stream()
        .anyMatch(fetch -> fetch.fromMillis() <= logTime + Timetable.MARGIN_MILLIS)) {
      return OptionalInt.of(Math.max(1, scheduled.load()));
    }
    boolean hasDaily = !rules.getDailyClosing().isEmpty() && !rules.getDailyClosing().equals("off");
    return hasDaily || rules.getClosesMillis() != 0 ? OptionalInt.of(0) : OptionalInt.empty();
  }

  private void refreshHoldings(long logTime) {
    Predicate<String> needsPrice =
        symbol ->
            !checks.isArmed(stocks.keyOf(symbol))
                && !lookups.isFetching(symbol)
                && policy.lacksQuote(symbol, logTime);
    for (WantedPrices.Want want : wanted.take(needsPrice)) {
      String spelling = stocks.spellingToFetch(want.symbol());
      if (lookups.isFetching(spelling)) {
        wanted.served(want.symbol(), 0);
      } else {
        valued.put(spelling, want.symbol());
        lookups.ask(
            policy.valuation(spelling, logTime),
            null,
            failure -> valuationEnded(spelling, failure));
      }
    }
  }

  private void valuationEnded(String spelling, QuoteUnavailableException failure) {
    String held = valued.remove(spelling);
    if (held != null && failure != null && OrderChecks.concernsAll(failure)) {
      wanted.refused(held, failure.problem().equals(PriceProblems.BUDGET));
    } else if (held != null) {
      wanted.served(held, policy.reuseMillis());
    }
  }

  /** Wants fresh quotes for those armed symbols whose quote ran out some while before log time. */
  private void refreshTriggers(List<ArmedSymbol> armed, long logTime) {
    Set<String> paused = lookups.paused();
    armed.stream()
        .filter(symbol -> !paused.contains(symbol.symbol()))
        .filter(symbol -> !prices.valid(symbol.symbol(), logTime - spreadMillis(symbol.symbol())))
        .forEach(
            s -> lookups.ask(policy.lookup(s.symbol(), s.user(), s.number(), logTime, true), null));
  }

  /** How long a symbol's refresh waits, so that not all come at the same moment. */
  private static int spreadMillis(String symbol) {
    // Symbols that are neighbours in the alphabet have neighbouring hash codes.
    int scattered = (symbol.hashCode() * GOLDEN_RATIO) >>> Byte.SIZE;
    return scattered % TradingLimits.TRIGGER_REFRESH_SPREAD_MILLIS;
  }

  /** This node has stopped taking commands. */
  void stop() {
    valued.clear();
    if (scheduled != null) {
      scheduled.stop();
    }
    scheduled = null;
    policy.follow(null);
    checks.follow(List.of());
    wanted.forgetInFlight();
  }
}
