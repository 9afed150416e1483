package io.rialto.node.trading;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.AcceptedQuote;
import io.rialto.node.machine.trading.ClusterNames;
import io.rialto.node.machine.trading.Figures;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.PriceReader.ClosingFetch;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.ops.Limits;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.EntryBuilder;
import io.rialto.node.sequencer.ExternalInput;
import io.rialto.node.sequencer.InputContext;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Request;
import io.rialto.node.sequencer.TimeRewind;
import io.rialto.node.sequencer.Waiting;
import io.rialto.node.trading.quotes.QuoteAsk;
import io.rialto.node.trading.quotes.QuoteSource;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.node.trading.quotes.QuoteUnavailableException.Reason;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.QuotePurpose;
import io.rialto.proto.quotes.SignedQuote;
import io.rialto.proto.shape.PriceProblems;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.RejectionDetail;
import io.rialto.proto.trading.ResultCode;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Gets quotes into the log: for commands, armed symbols, closings and holdings. The key is the
 * spelling that is fetched, so one that the source refuses holds up no other. Under next-price, a
 * stock on the schedule gets quotes only from {@link ScheduledFetches}. Commands behind a lane's
 * head get theirs through {@link QuotesAhead}.
 */
public final class QuoteInput implements ExternalInput {

  /** The longest pause of a symbol's refreshes here; the quote proxy keeps longer ones itself. */
  private static final int TRIGGER_REFRESH_PAUSE_MILLIS_MAX = 60_000;

  /** When to send again a command that could not get a price. */
  private static final int RETRY_QUOTE_MILLIS = 1_000;

  /** Of 2 to the power of 32: multiplied by it, numbers that are close lie far apart. */
  private static final int GOLDEN_RATIO = 0x9E3779B9;

  private final PriceBoard prices;
  private final Stocks stocks;
  private final FinalAnswers finalAnswers = new FinalAnswers();

  /** Symbols that are asked for, and whether for triggers alone. */
  private final Map<String, Boolean> asked = new HashMap<>();

  /** For whose command each of those is asked, if for any. */
  private final Map<String, String> askedByUser = new HashMap<>();

  private final QuotesAhead ahead = new QuotesAhead();
  private final AheadBudget aheadBudget;

  /** Under next-price, the last entry in flight that has an order for each stock. */
  private final Map<String, Long> ordersInFlight = new HashMap<>();

  /** Symbols without a price, and until when ({@link InputContext#nanos}) their refresh pauses. */
  private final Map<String, Long> pausedRefreshes = new HashMap<>();

  private final LookupQuotas quotas;
  private final ReplicatedMachine machine;
  private final QuoteSource source;
  private final SourceGuard guard;
  private InputContext context;
  private final OrderChecks checks = new OrderChecks();
  private final FetchOutcomes outcomes = new FetchOutcomes();
  private final WantedPrices wanted = new WantedPrices(() -> context.nanos());

  /** Null until a term's first refresh. */
  private ScheduledFetches scheduled;

  /** As in quotes.proto's QuoteRequest. */
  private int ordersPerMinute;

  private OptionalInt closingPerMinute = OptionalInt.empty();

  /** The held symbols for which valuations are in flight, by the spelling that is fetched. */
  private final Map<String, String> valued = new HashMap<>();

  public QuoteInput(ReplicatedMachine machine, QuoteSource source) {
    this.machine = machine;
    this.source = source;
    this.guard = new SourceGuard(machine);
    this.stocks = new Stocks(machine);
    this.prices = new PriceBoard(stocks::keyOf);
    this.quotas = new LookupQuotas(machine);
    this.aheadBudget = new AheadBudget(source);
  }

  OrderChecks checks() {
    return checks;
  }

  FetchOutcomes outcomes() {
    return outcomes;
  }

  /** As {@code QueryContext.valuationsLeft}. Any thread. */
  long valuationsLeft() {
    return source
        .budget()
        .filter(HttpSourceStatus::hasValuationsLeft)
        .map(HttpSourceStatus::getValuationsLeft)
        .orElse(Long.MAX_VALUE);
  }

  WantedPrices wanted() {
    return wanted;
  }

  @Override
  public void connect(InputContext sequencer) {
    context = sequencer;
  }

  @Override
  public String missingFor(Request admitted, long logTime) {
    TradingRequest request = TradingRequest.of(admitted);
    if (!request.needsQuote(machine)) {
      return null;
    }
    String symbol = request.symbol();
    return lacksQuote(symbol, logTime) ? stocks.spellingToFetch(symbol) : null;
  }

  private boolean lacksQuote(String symbol, long logTime) {
    return !prices.isRecent(symbol, logTime, reuseMillis()) && !isScheduled(symbol);
  }

  private boolean isNextPrice() {
    return TradingStatus.of(machine.standing()).fillsAtNextPrice();
  }

  /** For how long commands and valuations make do with a quote. */
  private long reuseMillis() {
    TradingStatus status = TradingStatus.of(machine.standing());
    return status.fillsAtNextPrice()
        ? Math.min(status.rules().getPriceIntervalMillis(), Limits.QUOTE_AGE_MILLIS_MAX)
        : Limits.QUOTE_AGE_MILLIS_MAX;
  }

  /** Whether only the schedule may fetch it. */
  private boolean isScheduled(String symbol) {
    return isNextPrice() && isOnSchedule(symbol) && !stocks.mayBeRespelled(symbol);
  }

  /** The state machine knows of orders that came since the last refresh. */
  private boolean isOnSchedule(String symbol) {
    return isClosing(symbol)
        || (isNextPrice()
            && (checks.isArmed(stocks.keyOf(symbol))
                || machine.withMachine(chassis -> PriceReader.isArmed(chassis, symbol))));
  }

  private boolean isClosing(String symbol) {
    return scheduled != null && scheduled.isClosing(stocks.keyOf(symbol));
  }

  @Override
  public boolean isOnItsWay(String symbol) {
    return Boolean.FALSE.equals(asked.get(symbol)) || prices.isFresh(symbol);
  }

  @Override
  public boolean isWorthFetching(Request request, StateReader state, long logTime) {
    return TradingRequest.of(request).isWorthAQuote(List.of(), state, logTime);
  }

  /**
   * A price that is being fetched anyway is free. A lookup outlives a command that is sent back, so
   * without a bound one user's short deadlines could fill the desk.
   */
  @Override
  public Refusal charge(String symbol, Waiting operation) {
    if (isFetching(symbol)) {
      return null;
    }
    if (lookupsOf(operation.laneName()) >= Limits.USER_LOOKUPS_MAX) {
      return noPrice(
          symbol, Limits.USER_LOOKUPS_MAX + " earlier lookups of the user have not ended", 0);
    }
    return ahead.takeUnused(symbol, operation) ? null : quotas.charge(operation, context.nanos());
  }

  private int lookupsOf(String user) {
    return Collections.frequency(askedByUser.values(), user);
  }

  @Override
  public void fetch(String symbol, Waiting operation, long logTime) {
    Command command = operation.command();
    ask(lookup(symbol, command.getUser(), command.getNumber(), logTime, false), operation);
  }

  @Override
  public boolean mayLookAhead() {
    return asked.size() < Limits.LOOK_AHEAD_LOOKUPS_MAX && ahead.hasRoom() && aheadBudget.hasRoom();
  }

  @Override
  public boolean mayLookAhead(String user) {
    return lookupsOf(user) < Limits.LOOK_AHEAD_USER_LOOKUPS_MAX && ahead.hasRoom(user);
  }

  /** It gives way to other users' commands, as a refresh does, until its own has its turn. */
  @Override
  public boolean lookAhead(
      String symbol, Waiting operation, List<Waiting> before, StateReader state, long logTime) {
    Command command = operation.command();
    if (isFetching(symbol)
        || isOnSchedule(symbol)
        || !TradingRequest.of(operation.request()).isWorthAQuote(before, state, logTime)) {
      return true;
    }
    if (quotas.charge(operation, context.nanos()) != null) {
      return false;
    }
    aheadBudget.spend();
    ahead.begin(symbol, operation, logTime);
    ask(lookup(symbol, command.getUser(), command.getNumber(), logTime, true), operation);
    return true;
  }

  @Override
  public boolean supplyAhead(
      String symbol, Waiting operation, EntryBuilder entry, long entryNumber, long logTime) {
    if (!ahead.isHeld(symbol)) {
      return isNextPrice() && hasWaitedInVain(symbol, operation);
    }
    QuotesAhead.Lookup held = ahead.end(symbol, null);
    FreshQuote quote = held.quote();
    // Its own command was sent before the fetch, so no price interval is too short for that one.
    boolean isRecent =
        held.command().isAttemptOf(operation)
            || logTime - quote.quote().getTimeMillis() <= reuseMillis();
    if (!isRecent || isOnSchedule(symbol)) {
      return false;
    }
    if (!entry.hasRoomForQuote(quote.quote().getSerializedSize())
        || !mayEnterNow(quote)
        || mayHaveOrdersToFire(symbol)) {
      prices.addFresh(quote);
      return false;
    }
    if (!prices.admit(quote, entryNumber, logTime)) {
      return false;
    }
    ahead.takeUnused(symbol, operation);
    quote.addTo(entry);
    return true;
  }

  /** Whether its lookup has run out of time, after which it may do with an old price. */
  private boolean hasWaitedInVain(String symbol, Waiting operation) {
    return ahead
            .unused(symbol, operation)
            .map(QuotesAhead.Lookup::failure)
            .filter(failure -> failure.reason() == Reason.NOT_IN_TIME)
            .filter(failure -> mayUseOldPrice(symbol, failure))
            .isPresent()
        && ahead.takeUnused(symbol, operation);
  }

  /** A held quote goes into the log without its command. */
  private void release(String symbol) {
    FreshQuote quote = ahead.end(symbol, null).quote();
    if (!isOnSchedule(symbol) && !prices.isFresh(symbol)) {
      prices.addFresh(quote);
    }
  }

  @Override
  public void placed(Request admitted, long entryNumber) {
    TradingRequest request = TradingRequest.of(admitted);
    if (request.isOrder() && isNextPrice()) {
      ordersInFlight.put(stocks.keyOf(request.symbol()), entryNumber);
    }
  }

  /**
   * A lookup's quote waits for an order that may put its stock on the schedule. Once it is there,
   * further orders must not hold up the scheduled quotes behind this one, which is discarded.
   */
  private boolean mayEnterNow(FreshQuote fresh) {
    String symbol = fresh.quote().getSymbol();
    return fresh.isScheduled()
        || ordersInFlight.isEmpty()
        || !ordersInFlight.containsKey(stocks.keyOf(symbol))
        || isOnSchedule(symbol);
  }

  @Override
  public Refusal notInTime(String symbol) {
    return noPrice(symbol, source.whyLate(symbol), 0);
  }

  private QuoteAsk lookup(
      String symbol, String user, long number, long logTime, boolean forTrigger) {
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

  @Override
  public void supply(EntryBuilder entry, long entryNumber, long logTime) {
    finalAnswers.supply(entry);
    Predicate<String> fits = fitsOneEntry();
    for (FreshQuote fresh :
        prices.pollFresh(each -> mayEnterNow(each) && fits.test(each.quote().getSymbol()))) {
      boolean isOffSchedule = !fresh.isScheduled() && isScheduled(fresh.quote().getSymbol());
      if (!isOffSchedule && prices.admit(fresh, entryNumber, logTime)) {
        fresh.addTo(entry);
      }
      if (isNextPrice()) {
        // A short interval may have passed already, and must not make its commands fetch again.
        proceedWithLatestPrice(fresh.quote().getSymbol());
      } else {
        context.wake(fresh.quote().getSymbol());
      }
    }
  }

  /**
   * A quote first fires all that its stock's previous one has left, in a single entry. So it waits
   * while that would take the entry beyond its limit; entries follow at once meanwhile.
   */
  private Predicate<String> fitsOneEntry() {
    AtomicLong orders = new AtomicLong();
    return symbol -> {
      if (!mayHaveOrdersToFire(symbol)) {
        return true;
      }
      boolean isQuoteAhead = prices.isSubmitted(symbol);
      long left =
          machine.withMachine(chassis -> PriceReader.leftToFire(chassis, symbol, isQuoteAhead));
      boolean fits = orders.get() + left <= Limits.ENTRY_ORDERS_DUE_MAX;
      orders.addAndGet(fits ? left : 0);
      return fits;
    };
  }

  /** Whether they may be more than fit into an entry. */
  private boolean mayHaveOrdersToFire(String symbol) {
    TradingStatus status = TradingStatus.of(machine.standing());
    return status.armed() > Limits.ENTRY_ORDERS_DUE_MAX
        && (status.isFiring() || prices.isSubmitted(symbol));
  }

  @Override
  public void applied(EntryResult result) {
    prices.applied(result);
    AcceptedQuote.in(result)
        .forEach(quote -> outcomes.answered(quote.symbol(), quote.timeMillis()));
  }

  @Override
  public void settled(long entryNumber) {
    prices.settled(entryNumber);
    ordersInFlight.values().removeIf(number -> number <= entryNumber);
  }

  @Override
  public void forgetSubmitted() {
    prices.forgetSubmitted();
  }

  @Override
  public void forgetUnapplied() {
    asked.clear();
    askedByUser.clear();
    ahead.clear();
    valued.clear();
    finalAnswers.clear();
    pausedRefreshes.clear();
    if (scheduled != null) {
      scheduled.stop();
    }
    scheduled = null;
    checks.follow(List.of());
    wanted.forgetInFlight();
    prices.forgetUnapplied();
  }

  @Override
  public void elected() {
    source.forgetBudget();
    guard.watchOrders(() -> true);
    prices.resetTo(machine.standing().applied().logTimeMillis());
    prices.know(machine.withMachine(Trading::quoteTimes));
  }

  @Override
  public long expiryMillis() {
    return prices.newestMillis()
        + MachineLimits.QUOTE_LIFE_MILLIS
        + MachineLimits.ORDER_LIFE_MILLIS
        + 1;
  }

  @Override
  public long fetchedMillis(Reply reply) {
    return Figures.in(reply).quoteTimeMillis();
  }

  /**
   * Fetches the armed symbols and a closing's that are due, and then held ones that somebody looks
   * at.
   */
  public void refresh(List<ArmedSymbol> armed, List<ClosingFetch> closing, long logTime) {
    TradingStatus status = TradingStatus.of(machine.standing());
    boolean isNextPrice = status.fillsAtNextPrice();
    checks.follow(armed.stream().map(symbol -> stocks.keyOf(symbol.symbol())).toList());
    guard.watchOrders(() -> logTime - prices.newestMillis() <= MachineLimits.QUOTE_LIFE_MILLIS);
    // A new leader goes on where the last one stopped.
    Map<String, Long> fetched =
        scheduled == null && isNextPrice ? machine.withMachine(Trading::quoteTimes) : Map.of();
    if (scheduled == null) {
      scheduled = new ScheduledFetches(source, this::send, prices, checks);
    }
    scheduled.refresh(
        stocks.wishes(isNextPrice ? armed : List.of(), closing),
        status,
        stock -> fetched.getOrDefault(stock, logTime),
        logTime);
    outcomes.scheduled(scheduled.nextFetches());
    ordersPerMinute = isNextPrice ? scheduled.load() : armed.size();
    closingPerMinute =
        isNextPrice ? OptionalInt.empty() : closingLoad(status.rules(), closing, logTime);
    if (!isNextPrice) {
      refreshTriggers(armed, logTime);
    }
    refreshHoldings(logTime);
    ahead.expire(logTime).forEach(this::release);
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
                && !isFetching(symbol)
                && lacksQuote(symbol, logTime);
    for (WantedPrices.Want want : wanted.take(needsPrice)) {
      String spelling = stocks.spellingToFetch(want.symbol());
      if (isFetching(spelling)) {
        wanted.served(want.symbol(), 0);
      } else {
        valued.put(spelling, want.symbol());
        ask(
            new QuoteAsk(
                spelling,
                ClusterNames.VALUATION,
                0,
                logTime,
                true,
                QuotePurpose.VALUATION,
                isNextPrice(),
                ordersPerMinute,
                closingPerMinute),
            null);
      }
    }
  }

  private boolean isFetching(String symbol) {
    return asked.containsKey(symbol) || prices.isFresh(symbol) || ahead.isHeld(symbol);
  }

  /** Wants fresh quotes for those armed symbols whose quote ran out some while before log time. */
  private void refreshTriggers(List<ArmedSymbol> armed, long logTime) {
    long now = context.nanos();
    pausedRefreshes.values().removeIf(until -> until - now <= 0);
    armed.stream()
        .filter(symbol -> !pausedRefreshes.containsKey(symbol.symbol()))
        .filter(symbol -> !prices.valid(symbol.symbol(), logTime - spreadMillis(symbol.symbol())))
        .forEach(s -> ask(lookup(s.symbol(), s.user(), s.number(), logTime, true), null));
  }

  /** How long a symbol's refresh waits, so that not all come at the same moment. */
  private static int spreadMillis(String symbol) {
    // Symbols that are neighbours in the alphabet have neighbouring hash codes.
    int scattered = (symbol.hashCode() * GOLDEN_RATIO) >>> Byte.SIZE;
    return scattered % Limits.TRIGGER_REFRESH_SPREAD_MILLIS;
  }

  private void ask(QuoteAsk ask, Waiting asker) {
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
    send(ask, (quote, failure) -> quoteSettled(ask, asker, quote, failure));
  }

  private void send(QuoteAsk ask, BiConsumer<SignedQuote, QuoteUnavailableException> then) {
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
          ask.isScheduled() && isClosing(ask.symbol()),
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
    String held = valued.remove(symbol);
    if (held != null && failure != null && OrderChecks.concernsAll(failure)) {
      wanted.refused(held, failure.problem().equals(PriceProblems.BUDGET));
    } else if (held != null) {
      wanted.served(held, reuseMillis());
    }
    if (prices.isFresh(symbol)) {
      // A scheduled quote has just come. It must not be replaced, and wakes the commands.
      return;
    }
    if (isScheduled(symbol) || (ask.isValuation() && failure != null)) {
      // Commands that joined it now need no quote, or ask for themselves.
      context.wake(symbol);
    } else if (failure == null) {
      pausedRefreshes.remove(symbol);
      checks.priced(stocks.keyOf(symbol), "", ask.logTimeMillis());
      prices.addFresh(FreshQuote.lookedUp(quote, ask, asker));
    } else if (isNextPrice() && mayUseOldPrice(symbol, failure)) {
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
    if (failure == null && !isAwaited && !isOnSchedule(symbol)) {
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

  private boolean mayUseOldPrice(String symbol, QuoteUnavailableException failure) {
    if (failure.reason() == Reason.REJECTED && failure.rejection() != RejectionDetail.STALE_PRICE) {
      return false;
    }
    try (StateView view = machine.briefView()) {
      return PriceReader.hasPrice(view, symbol);
    }
  }

  private void proceedWithLatestPrice(String symbol) {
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
          wasSlow ? Limits.QUOTE_DEADLINE_MILLIS * 9L / 10 : 0,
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

  private static Refusal noPrice(String symbol, String why, long askedPauseMillis) {
    String message = "no price of " + symbol + ": " + why;
    int pauseMillis = (int) Math.min(askedPauseMillis, Limits.RETRY_QUOTE_MILLIS_MAX);
    return new Refusal(
        ResultCode.QUOTE_UNAVAILABLE, message, Math.max(RETRY_QUOTE_MILLIS, pauseMillis), null, 0);
  }
}
