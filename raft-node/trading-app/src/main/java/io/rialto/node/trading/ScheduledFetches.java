package io.rialto.node.trading;

import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.trading.quotes.QuoteAsk;
import io.rialto.node.trading.quotes.QuoteSource;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.QuotePurpose;
import io.rialto.proto.quotes.SignedQuote;
import io.rialto.proto.shape.PriceProblems;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/** Carries out the {@link PriceSchedule} during one term. Confined to the sequencer's thread. */
final class ScheduledFetches {
  private final PriceSchedule schedule = new PriceSchedule();
  private final QuoteSource source;
  private final BiConsumer<QuoteAsk, BiConsumer<SignedQuote, QuoteUnavailableException>> send;
  private final PriceBoard prices;
  private final OrderChecks checks;
  private long logTime;
  private boolean isNextPrice;
  private boolean mayFetch;

  /**
   * Fetches nothing yet.
   *
   * @param send fetches a quote, and calls back on the sequencer's thread
   */
  ScheduledFetches(
      QuoteSource source,
      BiConsumer<QuoteAsk, BiConsumer<SignedQuote, QuoteUnavailableException>> send,
      PriceBoard prices,
      OrderChecks checks) {
    this.source = source;
    this.send = send;
    this.prices = prices;
    this.checks = checks;
  }

  /** Fetches what is due. The parameters are those of {@link PriceSchedule#follow}. */
  void refresh(
      Map<String, PriceSchedule.Wish> wishes,
      TradingStatus status,
      ToLongFunction<String> waitingSince,
      long now) {
    logTime = now;
    isNextPrice = status.fillsAtNextPrice();
    schedule.follow(wishes, status.rules(), waitingSince, now);
    Optional<HttpSourceStatus> budget = source.budget();
    budget.ifPresent(known -> schedule.plan(known, isNextPrice, now));
    mayFetch = budget.isPresent();
    if (isNextPrice) {
      schedule.late(now).forEach(stock -> checks.waitsForBudget(stock, now));
    }
    fetchDue();
  }

  /** Whether a closing has the stock on the schedule by now. */
  boolean isClosing(String stock) {
    PriceSchedule.Wish wish = schedule.wish(stock);
    return wish != null && wish.closingFromMillis() <= logTime;
  }

  Map<String, FetchOutcomes.NextFetch> nextFetches() {
    return schedule.nextFetches();
  }

  /** See {@link Timetable#load}. */
  int load() {
    return schedule.load(logTime);
  }

  /** Requests in flight lead to no further ones. */
  void stop() {
    mayFetch = false;
  }

  private void fetchDue() {
    if (!mayFetch) {
      return;
    }
    for (String stock : schedule.take(logTime)) {
      ArmedSymbol due = schedule.wish(stock).ask();
      QuoteAsk ask =
          new QuoteAsk(
              due.symbol(),
              due.user(),
              due.number(),
              logTime,
              true,
              QuotePurpose.SCHEDULE,
              isNextPrice,
              0,
              OptionalInt.empty());
      send.accept(ask, (quote, failure) -> settled(stock, ask, quote, failure));
    }
  }

  private void settled(
      String stock, QuoteAsk ask, SignedQuote quote, QuoteUnavailableException failure) {
    if (failure == null) {
      schedule.fetched(stock, quote, ask.logTimeMillis());
      checks.priced(
          stock,
          ask.isNextPrice()
              ? PriceReader.timeFault(quote.getTimeMillis(), quote.getQuoteServerTimeMillis())
              : "",
          logTime);
      prices.addFresh(new FreshQuote(quote, null, true));
      fetchDue();
    } else if (OrderChecks.concernsAll(failure)) {
      schedule.pause(stock, logTime, failure.pauseMillis());
      if (!failure.problem().equals(PriceProblems.BUDGET)) {
        schedule.defer(stock, logTime);
      }
      schedule.due(logTime).forEach(due -> checks.failed(due, failure, logTime));
    } else {
      schedule.pass(stock, ask.logTimeMillis());
      checks.failed(stock, failure, logTime);
    }
  }
}
