package io.rialto.node.trading;

import io.rialto.node.machine.trading.ClusterNames;
import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.trading.quotes.QuoteAsk;
import io.rialto.node.trading.quotes.QuoteLimits;
import io.rialto.proto.quotes.QuotePurpose;
import java.util.OptionalInt;

/**
 * When a stock needs a quote, whether only the schedule may fetch it, and what a request tells the
 * proxy. That follows the contest's rules and the latest refresh. Confined to the sequencer's
 * thread.
 */
final class QuotePolicy {
  private final ReplicatedMachine machine;
  private final Stocks stocks;
  private final PriceBoard prices;
  private final OrderChecks checks;

  /** Null until a term's first refresh. */
  private ScheduledFetches scheduled;

  /** As in quotes.proto's QuoteRequest. */
  private int ordersPerMinute;

  private OptionalInt closingPerMinute = OptionalInt.empty();

  QuotePolicy(ReplicatedMachine machine, PriceBoard prices, OrderChecks checks) {
    this.machine = machine;
    this.stocks = new Stocks(machine);
    this.prices = prices;
    this.checks = checks;
  }

  /** Takes the schedule of this term; null when the term ends. */
  void follow(ScheduledFetches schedule) {
    scheduled = schedule;
  }

  /** Sets the load for which requests ask the proxy to keep some of its budget. */
  void expect(int orders, OptionalInt closing) {
    ordersPerMinute = orders;
    closingPerMinute = closing;
  }

  boolean lacksQuote(String symbol, long logTime) {
    return !prices.isRecent(symbol, logTime, reuseMillis()) && !isScheduled(symbol);
  }

  boolean isNextPrice() {
    return TradingStatus.of(machine.standing()).fillsAtNextPrice();
  }

  /** For how long commands and valuations make do with a quote. */
  long reuseMillis() {
    TradingStatus status = TradingStatus.of(machine.standing());
    return status.fillsAtNextPrice()
        ? Math.min(status.rules().getPriceIntervalMillis(), QuoteLimits.QUOTE_AGE_MILLIS_MAX)
        : QuoteLimits.QUOTE_AGE_MILLIS_MAX;
  }

  /** Whether only the schedule may fetch it. */
  boolean isScheduled(String symbol) {
    return isNextPrice() && isOnSchedule(symbol) && !stocks.mayBeRespelled(symbol);
  }

  /** The state machine knows of orders that came since the last refresh. */
  boolean isOnSchedule(String symbol) {
    return isClosing(symbol)
        || (isNextPrice()
            && (checks.isArmed(stocks.keyOf(symbol))
                || machine.withMachine(chassis -> PriceReader.isArmed(chassis, symbol))));
  }

  boolean isClosing(String symbol) {
    return scheduled != null && scheduled.isClosing(stocks.keyOf(symbol));
  }

  QuoteAsk lookup(String symbol, String user, long number, long logTime, boolean forTrigger) {
    return new QuoteAsk(
        symbol,
        stocks.lookupUser(user),
        number,
        logTime,
        forTrigger,
        QuotePurpose.QUOTE_PURPOSE_UNSPECIFIED,
        isNextPrice(),
        ordersPerMinute,
        closingPerMinute);
  }

  QuoteAsk valuation(String spelling, long logTime) {
    return new QuoteAsk(
        spelling,
        ClusterNames.VALUATION,
        0,
        logTime,
        true,
        QuotePurpose.VALUATION,
        isNextPrice(),
        ordersPerMinute,
        closingPerMinute);
  }
}
