package io.rialto.node.trading;

import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.InputContext;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.TimeRewind;
import io.rialto.node.sequencer.Waiting;
import io.rialto.node.trading.quotes.QuoteAsk;
import io.rialto.node.trading.quotes.QuoteLimits;
import io.rialto.node.trading.quotes.QuoteSource;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.node.trading.quotes.QuoteUnavailableException.Reason;
import io.rialto.proto.quotes.SignedQuote;
import io.rialto.proto.trading.RejectionDetail;
import io.rialto.proto.trading.ResultCode;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The lookups in flight, one for each spelling, and what their outcomes mean for the commands that
 * wait. Commands and refreshes share a lookup, whoever began it. Confined to the sequencer's
 * thread.
 */
final class QuoteLookups {

  /** The longest pause of a symbol's refreshes here; the quote proxy keeps longer ones itself. */
  private static final int TRIGGER_REFRESH_PAUSE_MILLIS_MAX = 60_000;

  /** When to send again a command that could not get a price. */
  private static final int RETRY_QUOTE_MILLIS = 1_000;

  private final ReplicatedMachine machine;
  private final QuoteSource source;
  private final SourceGuard guard;
  private final QuotePolicy policy;
  private final PriceBoard prices;
  private final OrderChecks checks;
  private final QuotesAhead ahead;
  private final Stocks stocks;
  private final FinalAnswers finalAnswers = new FinalAnswers();
  private final FetchOutcomes outcomes = new FetchOutcomes();
  private InputContext context;

  /** Symbols that are asked for, and whether for triggers alone. */
  private final Map<String, Boolean> asked = new HashMap<>();

  /** For whose command each of those is asked, if for any. */
  private final Map<String, String> askedByUser = new HashMap<>();

  /** Symbols without a price, and until when ({@link InputContext#nanos}) their refresh pauses. */
  private final Map<String, Long> pausedRefreshes = new HashMap<>();

  QuoteLookups(
      ReplicatedMachine machine,
      QuoteSource source,
      SourceGuard guard,
      QuotePolicy policy,
      PriceBoard prices,
      OrderChecks checks,
      QuotesAhead ahead) {
    this.machine = machine;
    this.source = source;
    this.guard = guard;
    this.policy = policy;
    this.prices = prices;
    this.checks = checks;
    this.ahead = ahead;
    this.stocks = new Stocks(machine);
  }

  void connect(InputContext sequencer) {
    context = sequencer;
  }

  FinalAnswers finalAnswers() {
    return finalAnswers;
  }

  FetchOutcomes outcomes() {
    return outcomes;
  }

  int inFlight() {
    return asked.size();
  }

  /** Whether a command that has its turn waits for the lookup. */
  boolean isAwaited(String symbol) {
    return Boolean.FALSE.equals(asked.get(symbol));
  }

  /** The symbols that no refresh may ask for now. */
  Set<String> paused() {
    long now = context.nanos();
    pausedRefreshes.values().removeIf(until -> until - now <= 0);
    return pausedRefreshes.keySet();
  }

  /** Nothing waits any more. */
  void clear() {
    asked.clear();
    askedByUser.clear();
    ahead.clear();
    finalAnswers.clear();
    pausedRefreshes.clear();
  }

  int inFlightFor(String user) {
    return Collections.frequency(askedByUser.values(), user);
  }

  boolean isFetching(String symbol) {
    return asked.containsKey(symbol) || prices.isFresh(symbol) || ahead.isHeld(symbol);
  }

  /** A held quote goes into the log without its command. */
  void release(String symbol) {
    FreshQuote quote = ahead.end(symbol, null).quote();
    if (!policy.isOnSchedule(symbol) && !prices.isFresh(symbol)) {
      prices.addFresh(quote);
    }
  }

  /** Begins a lookup, or joins the one in flight. {@code asker} is null for a refresh. */
  void ask(QuoteAsk ask, Waiting asker) {
    ask(ask, asker, _ -> {});
  }

  /** The same; if this begins the lookup, {@code ended} is told its failure, or null. */
  void ask(QuoteAsk ask, Waiting asker, Consumer<QuoteUnavailableException> ended) {
    if (ahead.isHeld(ask.symbol())) {
      release(ask.symbol());
    }
    if (prices.isFresh(ask.symbol())) {
      return;
    }
    Boolean askedForTrigger = asked.get(ask.symbol());
    if (askedForTrigger != null) {
      if (askedForTrigger && !ask.forTrigger()) {
        asked.put(ask.symbol(), false);
        source.hurry(ask.symbol());
      }
      return;
    }
    asked.put(ask.symbol(), ask.forTrigger());
    if (asker != null) {
      askedByUser.put(ask.symbol(), asker.laneName());
    }
    send(
        ask,
        (quote, failure) -> {
          ended.accept(failure);
          quoteSettled(ask, asker, quote, failure);
        });
  }

  /** Fetches a quote without sharing the fetch, and calls back on the sequencer's thread. */
  void send(QuoteAsk ask, BiConsumer<SignedQuote, QuoteUnavailableException> then) {
    Optional<String> skew = TimeRewind.diagnosis(ask.logTimeMillis(), context.stampMillis());
    context.whenFetched(
        skew.isEmpty()
            ? source.fetch(ask)
            : CompletableFuture.failedFuture(QuoteUnavailableException.logTimeAhead(skew.get())),
        (quote, failure) -> {
          if (failure != null && !(failure instanceof QuoteUnavailableException)) {
            throw new IllegalStateException("fetching a quote failed", failure);
          }
          QuoteUnavailableException refusal =
              failure == null
                  ? guard.refusal(quote.getCryptokey()).orElse(null)
                  : (QuoteUnavailableException) failure;
          noteAnswer(ask, refusal);
          then.accept(refusal == null ? quote : null, refusal);
        });
  }

  /** The answer to a command's lookup goes into the log with the command. */
  private void noteAnswer(QuoteAsk ask, QuoteUnavailableException failure) {
    if (failure == null) {
      finalAnswers.priced(ask.symbol());
      return;
    }
    if (failure.reason() != Reason.REJECTED) {
      outcomes.failed(stocks.keyOf(ask.symbol()), failure, context.stampMillis());
      return;
    }
    outcomes.answered(stocks.keyOf(ask.symbol()), context.stampMillis());
    if (ask.forTrigger() && (ask.isScheduled() || !ahead.isInFlight(ask.symbol()))) {
      finalAnswers.add(
          ask.symbol(),
          failure.rejection(),
          ask.isScheduled() && policy.isClosing(ask.symbol()),
          ask.logTimeMillis());
    }
  }

  private void quoteSettled(
      QuoteAsk ask, Waiting asker, SignedQuote quote, QuoteUnavailableException failure) {
    String symbol = ask.symbol();
    boolean isAwaited = Boolean.FALSE.equals(asked.remove(symbol));
    askedByUser.remove(symbol);
    if (ahead.isInFlight(symbol) && !aheadSettled(ask, asker, quote, failure, isAwaited)) {
      return;
    }
    if (prices.isFresh(symbol)) {
      // A scheduled quote has just come. It must not be replaced, and wakes the commands.
      return;
    }
    if (policy.isScheduled(symbol) || (ask.isValuation() && failure != null)) {
      // Commands that joined it now need no quote, or ask for themselves.
      context.wake(symbol);
    } else if (failure == null) {
      pausedRefreshes.remove(symbol);
      checks.priced(stocks.keyOf(symbol), "", ask.logTimeMillis());
      prices.addFresh(FreshQuote.lookedUp(quote, ask, asker));
    } else if (policy.isNextPrice() && mayUseOldPrice(symbol, failure)) {
      proceedWithLatestPrice(symbol);
    } else {
      checks.failed(stocks.keyOf(symbol), failure, ask.logTimeMillis());
      quoteFailed(ask, failure);
    }
  }

  /**
   * A lookup that was begun ahead has ended.
   *
   * @param isAwaited whether a command that has its turn has joined it
   * @return whether its outcome is that command's
   */
  private boolean aheadSettled(
      QuoteAsk ask,
      Waiting asker,
      SignedQuote quote,
      QuoteUnavailableException failure,
      boolean isAwaited) {
    String symbol = ask.symbol();
    if (failure == null && !isAwaited && !policy.isOnSchedule(symbol)) {
      ahead.hold(symbol, FreshQuote.lookedUp(quote, ask, asker));
      return false;
    }
    ahead.end(symbol, failure);
    if (failure == null || failure.reason() == Reason.NOT_IN_TIME) {
      return isAwaited;
    }
    // The proxy and the desk do more for a command that asks for itself.
    context.wake(symbol);
    return false;
  }

  boolean mayUseOldPrice(String symbol, QuoteUnavailableException failure) {
    if (failure.reason() == Reason.REJECTED && failure.rejection() != RejectionDetail.STALE_PRICE) {
      return false;
    }
    try (StateView view = machine.briefView()) {
      return PriceReader.hasPrice(view, symbol);
    }
  }

  void proceedWithLatestPrice(String symbol) {
    context.proceedWithout(symbol, entry -> {});
  }

  private void quoteFailed(QuoteAsk ask, QuoteUnavailableException unavailable) {
    if (ask.forTrigger() && unavailable.pauseMillis() > 0) {
      pauseRefresh(ask.symbol(), unavailable.pauseMillis());
    } else if (unavailable.reason() == Reason.REJECTED) {
      context.proceedWithout(
          ask.symbol(), entry -> FinalAnswers.addTo(entry, ask.symbol(), unavailable.rejection()));
    } else {
      boolean wasSlow = unavailable.reason() == Reason.NOT_IN_TIME;
      context.fail(
          ask.symbol(),
          noPrice(ask.symbol(), unavailable),
          wasSlow ? QuoteLimits.QUOTE_DEADLINE_MILLIS * 9L / 10 : 0,
          ask.logTimeMillis(),
          wasSlow && OrderChecks.concernsAll(unavailable));
    }
  }

  /** Commands that joined the refresh ask for themselves: the proxy does more for them. */
  private void pauseRefresh(String symbol, long millis) {
    long pauseMillis = Math.min(millis, TRIGGER_REFRESH_PAUSE_MILLIS_MAX);
    pausedRefreshes.put(symbol, context.nanos() + TimeUnit.MILLISECONDS.toNanos(pauseMillis));
    context.wake(symbol);
  }

  private static Refusal noPrice(String symbol, QuoteUnavailableException failure) {
    Refusal refusal = noPrice(symbol, failure.getMessage(), failure.pauseMillis());
    return failure.reason() == Reason.DESK_FULL ? Refusal.overloaded(refusal.message()) : refusal;
  }

  static Refusal noPrice(String symbol, String why, long askedPauseMillis) {
    String message = "no price of " + symbol + ": " + why;
    int pauseMillis = (int) Math.min(askedPauseMillis, QuoteLimits.RETRY_QUOTE_MILLIS_MAX);
    return new Refusal(
        ResultCode.QUOTE_UNAVAILABLE, message, Math.max(RETRY_QUOTE_MILLIS, pauseMillis), null, 0);
  }
}
