package io.rialto.node.trading;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.trading.AcceptedQuote;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.node.trading.quotes.QuoteLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Which symbols have a valid quote in the log, or in an entry ahead in the pipeline, and which new
 * ones wait for the next entry. It knows times, not prices: the machine alone uses those.
 *
 * <p>It may miss quotes that came in a snapshot since it last learnt what the state holds; then a
 * quote is fetched once more, and the machine ignores one that is not newer. It never believes in a
 * quote that the machine does not hold. It forgets quotes that expired over a minute ago, so its
 * size follows the rate of quotes and not the number of symbols.
 *
 * <p>{@link #applied} is called by the apply thread, all else by the sequencer's.
 */
final class PriceBoard {
  private final Map<String, Long> appliedTimes = new ConcurrentHashMap<>();
  private final AtomicLong logTimeMillis = new AtomicLong();
  private final Map<String, Submitted> submitted = new HashMap<>();

  /** The schedule fetches on while a quote waits, and every price may fill an order. */
  private final Map<String, Queue<FreshQuote>> fresh = new LinkedHashMap<>();

  private final UnaryOperator<String> stockOf;
  private long sweptAtMillis;

  private record Submitted(long timeMillis, long entryNumber) {}

  /** Times are kept by stock, and new quotes by the spelling that was asked for. */
  PriceBoard(UnaryOperator<String> stockOf) {
    this.stockOf = stockOf;
  }

  /** Sees each applied entry. */
  void applied(EntryResult result) {
    if (logTimeMillis.getAndSet(result.logTimeMillis()) > result.logTimeMillis()) {
      appliedTimes.values().removeIf(time -> time > result.logTimeMillis());
    }
    for (AcceptedQuote quote : AcceptedQuote.in(result)) {
      appliedTimes.merge(quote.symbol(), quote.timeMillis(), Math::max);
    }
    if (Math.abs(result.logTimeMillis() - sweptAtMillis) > QuoteLimits.QUOTE_AGE_MILLIS_MAX) {
      sweptAtMillis = result.logTimeMillis();
      appliedTimes
          .values()
          .removeIf(time -> sweptAtMillis - time > 2 * QuoteLimits.QUOTE_AGE_MILLIS_MAX);
    }
  }

  /** Learns the times of the quotes that the state holds, by stock. */
  void know(Map<String, Long> quoteTimes) {
    quoteTimes.forEach((symbol, time) -> appliedTimes.merge(symbol, time, Math::max));
  }

  /** Forgets all applied quotes: a snapshot may have skipped a rewind of log time. */
  void resetTo(long appliedMillis) {
    logTimeMillis.set(appliedMillis);
    appliedTimes.clear();
  }

  /** The time of the newest applied quote; 0 if none is known. */
  long newestMillis() {
    return appliedTimes.values().stream().reduce(0L, Math::max);
  }

  /** Whether an entry at this log time finds a valid quote for the symbol. */
  boolean valid(String symbol, long logTimeMillis) {
    return isRecent(symbol, logTimeMillis, QuoteLimits.QUOTE_AGE_MILLIS_MAX);
  }

  /** Whether the symbol has a quote of at most this age, which is a minute or less. */
  boolean isRecent(String symbol, long logTimeMillis, long ageMillisMax) {
    return logTimeMillis - newestTime(symbol) <= ageMillisMax;
  }

  private long newestTime(String symbol) {
    String stock = stockOf.apply(symbol);
    Submitted ahead = submitted.get(stock);
    long time = appliedTimes.getOrDefault(stock, Long.MIN_VALUE / 2);
    return ahead == null ? time : Math.max(time, ahead.timeMillis);
  }

  void addFresh(FreshQuote quote) {
    fresh.computeIfAbsent(quote.quote().getSymbol(), first -> new ArrayDeque<>(1)).add(quote);
  }

  /** Whether a new quote waits for an entry. */
  boolean isFresh(String symbol) {
    return fresh.containsKey(symbol);
  }

  /**
   * Takes the oldest new quote of each symbol that fits off the board, as many as an entry holds.
   */
  List<FreshQuote> pollFresh(Predicate<FreshQuote> fits) {
    List<FreshQuote> taken = new ArrayList<>();
    Iterator<Queue<FreshQuote>> symbols = fresh.values().iterator();
    while (symbols.hasNext() && taken.size() < SequencerLimits.ENTRY_QUOTES_MAX) {
      Queue<FreshQuote> quotes = symbols.next();
      if (fits.test(quotes.element())) {
        taken.add(quotes.remove());
      }
      if (quotes.isEmpty()) {
        symbols.remove();
      }
    }
    return taken;
  }

  /**
   * Lets the quote into the entry, which has this log time, unless it is of no use there: too old
   * by now, or not newer than one that is ahead of it.
   */
  boolean admit(FreshQuote quote, long entryNumber, long logTimeMillis) {
    String symbol = quote.quote().getSymbol();
    long time = Math.min(quote.quote().getTimeMillis(), logTimeMillis);
    boolean useful =
        logTimeMillis - time <= QuoteLimits.QUOTE_AGE_MILLIS_MAX && time > newestTime(symbol);
    if (useful) {
      submitted.put(stockOf.apply(symbol), new Submitted(time, entryNumber));
    }
    return useful;
  }

  /** Whether an entry ahead in the pipeline has a quote of the stock. */
  boolean isSubmitted(String symbol) {
    return submitted.containsKey(stockOf.apply(symbol));
  }

  /** The entry has been applied, and {@link #applied} has seen it. */
  void settled(long entryNumber) {
    submitted.values().removeIf(quote -> quote.entryNumber == entryNumber);
  }

  /** Entries ahead in the pipeline may be lost: their quotes count no more. */
  void forgetSubmitted() {
    submitted.clear();
  }

  /** This node leads no more. */
  void forgetUnapplied() {
    submitted.clear();
    fresh.clear();
  }
}
