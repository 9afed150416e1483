package io.rialto.node.trading;

import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.trading.quotes.QuoteAsk;
import io.rialto.node.trading.quotes.QuoteSource;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.proto.quotes.QuotePurpose;
import io.rialto.proto.quotes.SignedQuote;
import io.rialto.proto.shape.PriceProblems;
import java.util.List;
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
      List<ArmedSymbol> armed, long intervalMillis, ToLongFunction<String> waitingSince, long now) {
    logTime = now;
    schedule.follow(armed, intervalMillis, waitingSince);
    fetchDue();
  }

  /** Requests in flight lead to no further ones. */
  void stop() {
    schedule.follow(List.of(), 0, symbol -> 0);
  }

  private void fetchDue() {
    for (ArmedSymbol due : schedule.take(logTime)) {
      QuoteAsk ask =
          new QuoteAsk(
              due.symbol(),
              due.user(),
              due.number(),
              logTime,
              true,
              QuotePurpose.SCHEDULE,
              true,
              0);
      send.accept(ask, (quote, failure) -> settled(ask, quote, failure));
    }
  }

  private void settled(QuoteAsk ask, SignedQuote quote, QuoteUnavailableException failure) {
    if (failure == null) {
      schedule.fetched(quote, ask.logTimeMillis(), source.hasDailyBudget());
      checks.priced(
          ask.symbol(),
          PriceReader.timeFault(quote.getTimeMillis(), quote.getQuoteServerTimeMillis()),
          logTime);
      prices.addFresh(new FreshQuote(quote, null));
      fetchDue();
    } else if (OrderChecks.concernsAll(failure)) {
      schedule.pause(ask.symbol(), logTime, failure.pauseMillis());
      if (!failure.problem().equals(PriceProblems.BUDGET)) {
        schedule.defer(ask.symbol(), logTime);
      }
      schedule.due(logTime).forEach(due -> checks.failed(due.symbol(), failure, logTime));
    } else {
      schedule.pass(ask.symbol(), ask.logTimeMillis());
      checks.failed(ask.symbol(), failure, logTime);
    }
  }
}
