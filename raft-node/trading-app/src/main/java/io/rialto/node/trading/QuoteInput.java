package io.rialto.node.trading;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.AcceptedQuote;
import io.rialto.node.machine.trading.Figures;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.PriceReader.ClosingFetch;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.EntryBuilder;
import io.rialto.node.sequencer.ExternalInput;
import io.rialto.node.sequencer.InputContext;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Request;
import io.rialto.node.sequencer.Waiting;
import io.rialto.node.trading.quotes.QuoteSource;
import io.rialto.node.trading.quotes.QuoteUnavailableException.Reason;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.trading.Command;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Gets quotes into the log, ahead of the commands that need them. The key is the spelling that is
 * fetched, so one that the source refuses holds up no other. Commands behind a lane's head get
 * theirs through {@link QuotesAhead}. {@link QuoteLookups} fetches, also for {@link
 * QuoteRefreshes}; under next-price, a stock on the schedule gets quotes only from {@link
 * ScheduledFetches}.
 */
public final class QuoteInput implements ExternalInput {

  private final ReplicatedMachine machine;
  private final QuoteSource source;
  private final SourceGuard guard;
  private final Stocks stocks;
  private final PriceBoard prices;
  private final LookupQuotas quotas;
  private final AheadBudget aheadBudget;
  private final QuotePolicy policy;
  private final QuoteLookups lookups;
  private final QuoteRefreshes refreshes;
  private InputContext context;
  private final QuotesAhead ahead = new QuotesAhead();
  private final OrderChecks checks = new OrderChecks();
  private final WantedPrices wanted = new WantedPrices(() -> context.nanos());

  /** Under next-price, the last entry in flight that has an order for each stock. */
  private final Map<String, Long> ordersInFlight = new HashMap<>();

  public QuoteInput(ReplicatedMachine machine, QuoteSource source) {
    this.machine = machine;
    this.source = source;
    guard = new SourceGuard(machine);
    stocks = new Stocks(machine);
    prices = new PriceBoard(stocks::keyOf);
    quotas = new LookupQuotas(machine);
    aheadBudget = new AheadBudget(source);
    policy = new QuotePolicy(machine, prices, checks);
    lookups = new QuoteLookups(machine, source, guard, policy, prices, checks, ahead);
    refreshes = new QuoteRefreshes(machine, source, lookups, policy, prices, checks, wanted);
  }

  OrderChecks checks() {
    return checks;
  }

  FetchOutcomes outcomes() {
    return lookups.outcomes();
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
    lookups.connect(sequencer);
  }

  @Override
  public String missingFor(Request admitted, long logTime) {
    TradingRequest request = TradingRequest.of(admitted);
    if (!request.needsQuote(machine)) {
      return null;
    }
    String symbol = request.symbol();
    return policy.lacksQuote(symbol, logTime) ? stocks.spellingToFetch(symbol) : null;
  }

  @Override
  public boolean isOnItsWay(String symbol) {
    return lookups.isAwaited(symbol) || prices.isFresh(symbol);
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
    if (lookups.isFetching(symbol)) {
      return null;
    }
    if (lookups.inFlightFor(operation.laneName()) >= TradingLimits.USER_LOOKUPS_MAX) {
      return QuoteLookups.noPrice(
          symbol,
          TradingLimits.USER_LOOKUPS_MAX + " earlier lookups of the user have not ended",
          0);
    }
    return ahead.takeUnused(symbol, operation) ? null : quotas.charge(operation, context.nanos());
  }

  @Override
  public void fetch(String symbol, Waiting operation, long logTime) {
    Command command = operation.command();
    lookups.ask(
        policy.lookup(symbol, command.getUser(), command.getNumber(), logTime, false), operation);
  }

  @Override
  public boolean mayLookAhead() {
    return lookups.inFlight() < TradingLimits.LOOK_AHEAD_LOOKUPS_MAX
        && ahead.hasRoom()
        && aheadBudget.hasRoom();
  }

  @Override
  public boolean mayLookAhead(String user) {
    return lookups.inFlightFor(user) < TradingLimits.LOOK_AHEAD_USER_LOOKUPS_MAX
        && ahead.hasRoom(user);
  }

  /** It gives way to other users' commands, as a refresh does, until its own has its turn. */
  @Override
  public boolean lookAhead(
      String symbol, Waiting operation, List<Waiting> before, StateReader state, long logTime) {
    Command command = operation.command();
    if (lookups.isFetching(symbol)
        || policy.isOnSchedule(symbol)
        || !TradingRequest.of(operation.request()).isWorthAQuote(before, state, logTime)) {
      return true;
    }
    if (quotas.charge(operation, context.nanos()) != null) {
      return false;
    }
    aheadBudget.spend();
    ahead.begin(symbol, operation, logTime);
    lookups.ask(
        policy.lookup(symbol, command.getUser(), command.getNumber(), logTime, true), operation);
    return true;
  }

  @Override
  public boolean supplyAhead(
      String symbol, Waiting operation, EntryBuilder entry, long entryNumber, long logTime) {
    if (!ahead.isHeld(symbol)) {
      return policy.isNextPrice() && hasWaitedInVain(symbol, operation);
    }
    QuotesAhead.Lookup held = ahead.end(symbol, null);
    FreshQuote quote = held.quote();
    // Its own command was sent before the fetch, so no price interval is too short for that one.
    boolean isRecent =
        held.command().isAttemptOf(operation)
            || logTime - quote.quote().getTimeMillis() <= policy.reuseMillis();
    if (!isRecent || policy.isOnSchedule(symbol)) {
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
            .filter(failure -> lookups.mayUseOldPrice(symbol, failure))
            .isPresent()
        && ahead.takeUnused(symbol, operation);
  }

  @Override
  public void placed(Request admitted, long entryNumber) {
    TradingRequest request = TradingRequest.of(admitted);
    if (request.isOrder() && policy.isNextPrice()) {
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
        || policy.isOnSchedule(symbol);
  }

  @Override
  public Refusal notInTime(String symbol) {
    return QuoteLookups.noPrice(symbol, source.whyLate(symbol), 0);
  }

  @Override
  public void supply(EntryBuilder entry, long entryNumber, long logTime) {
    lookups.finalAnswers().supply(entry);
    Predicate<String> fits = fitsOneEntry();
    for (FreshQuote fresh :
        prices.pollFresh(each -> mayEnterNow(each) && fits.test(each.quote().getSymbol()))) {
      boolean isOffSchedule = !fresh.isScheduled() && policy.isScheduled(fresh.quote().getSymbol());
      if (!isOffSchedule && prices.admit(fresh, entryNumber, logTime)) {
        fresh.addTo(entry);
      }
      if (policy.isNextPrice()) {
        // A short interval may have passed already, and must not make its commands fetch again.
        lookups.proceedWithLatestPrice(fresh.quote().getSymbol());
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
      boolean fits = orders.get() + left <= TradingLimits.ENTRY_ORDERS_DUE_MAX;
      orders.addAndGet(fits ? left : 0);
      return fits;
    };
  }

  /** Whether they may be more than fit into an entry. */
  private boolean mayHaveOrdersToFire(String symbol) {
    TradingStatus status = TradingStatus.of(machine.standing());
    return status.armed() > TradingLimits.ENTRY_ORDERS_DUE_MAX
        && (status.isFiring() || prices.isSubmitted(symbol));
  }

  @Override
  public void applied(EntryResult result) {
    prices.applied(result);
    AcceptedQuote.in(result)
        .forEach(quote -> outcomes().answered(quote.symbol(), quote.timeMillis()));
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
    lookups.clear();
    refreshes.stop();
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

  /** What the leader does periodically, as in {@link QuoteRefreshes#refresh}. */
  public void refresh(List<ArmedSymbol> armed, List<ClosingFetch> closing, long logTime) {
    guard.watchOrders(() -> logTime - prices.newestMillis() <= MachineLimits.QUOTE_LIFE_MILLIS);
    refreshes.refresh(armed, closing, logTime);
    ahead.expire(logTime).forEach(lookups::release);
  }
}
