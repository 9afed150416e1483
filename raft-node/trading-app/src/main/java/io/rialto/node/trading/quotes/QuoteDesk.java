package io.rialto.node.trading.quotes;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.rialto.node.process.Schedulers;
import io.rialto.node.trading.quotes.QuoteUnavailableException.Reason;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.PriceHealth;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.quotes.QuoteRequest;
import io.rialto.proto.quotes.SignedQuote;
import io.rialto.proto.shape.PriceProblems;
import io.rialto.proto.shape.QuoteFailures;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Gets prices from the quote proxies: one request a symbol, a bounded number at once, the proxies
 * in turn when one fails, until a deadline. What it hands out has passed {@link QuoteCheck}.
 *
 * <p>Only one thread, which never blocks, changes its state. Callers may be on any thread and are
 * never blocked; futures complete on the desk's thread.
 */
public final class QuoteDesk implements QuoteSource, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(QuoteDesk.class);

  private final List<ProxyLink> proxies;
  private final ProxyWatch watch;
  private final QuoteCheck check;
  private final LongSupplier nanos;
  private final ClockAlarm clockAlarm;
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(1, Schedulers.daemonThreads("rialto-quote-desk"));
  private final Map<String, Flight> flights = new ConcurrentHashMap<>();
  private final ArrayDeque<Flight> commandsWaiting = new ArrayDeque<>();
  private final ArrayDeque<Flight> refreshesWaiting = new ArrayDeque<>();
  private int outstanding;
  private int refreshesOutstanding;
  private int preferredPlace;

  private final QuoteOutage outage = new QuoteOutage();
  private final LongAdder received = new LongAdder();
  private final LongAdder fetched = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private final LongAdder failed = new LongAdder();

  /**
   * What the desk has done since it was opened.
   *
   * @param refused answers that did not pass {@link QuoteCheck}
   * @param failed prices that were not there by the deadline
   * @param clocksApart answers of quote proxies whose clock is far from log time
   * @param fetched of those received, the ones that no proxy had in its cache
   * @param isFailing whether the latest requests all failed
   */
  public record Figures(
      long received,
      long refused,
      long failed,
      long clocksApart,
      long fetched,
      boolean isFailing) {}

  /** One symbol being asked for. */
  private final class Flight {
    final QuoteAsk ask;
    final long askedAtNanos = nanos.getAsLong();
    final CompletableFuture<SignedQuote> quote = new CompletableFuture<>();
    volatile boolean hasTurn;

    /** Whether no command waits for it: it gives way to those for which one does. */
    boolean isRefresh;

    /** Where among the proxies its first try went, whichever is the preferred one later. */
    int firstPlace;

    long deadlineNanos;
    int tries;
    boolean wasRefused;

    /** The shortest pause that a proxy has asked for in this round; 0 if one asked for none. */
    long pauseMillis;

    /** Where among the proxies the latest try went. */
    volatile int place;

    String lastFault = "no quote proxy has answered";
    String lastProblem = PriceProblems.PROXY_DOWN;

    /** The failure that the sender of a command is told of; null before the first. */
    volatile FailedCall cause;

    int causePlace;

    Flight(QuoteAsk ask) {
      this.ask = ask;
      this.isRefresh = ask.forTrigger();
    }

    void failed(int failedPlace, FailedCall call) {
      lastProblem = call.problem();
      lastFault = "quote proxy " + proxies.get(failedPlace).endpoint() + ": " + call.forLog();
      // What a proxy says of its source tells more than the silence of another.
      if (cause == null
          || causePlace == failedPlace
          || !call.problem().equals(PriceProblems.PROXY_DOWN)) {
        cause = call;
        causePlace = failedPlace;
      }
    }

    long waitedMillis() {
      return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - askedAtNanos);
    }
  }

  /**
   * @param proxyEndpoints host:port of each quote proxy, the preferred one first; without any, no
   *     quote can ever be had
   * @param nanos the monotonic clock by which a request's deadline passes
   */
  public QuoteDesk(
      Transport transport, List<String> proxyEndpoints, QuoteKeys keys, LongSupplier nanos) {
    this(
        proxyEndpoints.stream().map(endpoint -> new ProxyLink(transport, endpoint)).toList(),
        keys,
        nanos);
  }

  QuoteDesk(List<ProxyLink> proxies, QuoteKeys keys, LongSupplier nanos) {
    this.proxies = proxies;
    this.watch = new ProxyWatch(proxies, nanos, (level, line) -> LOG.atLevel(level).log(line));
    this.nanos = nanos;
    this.clockAlarm = new ClockAlarm(nanos, LOG::warn);
    this.check = new QuoteCheck(keys);
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /**
   * Asks for a quote. A request for the symbol that is already under way is joined. The future
   * fails with {@link QuoteUnavailableException} if there is no quote by the deadline.
   */
  @Override
  public CompletableFuture<SignedQuote> fetch(QuoteAsk ask) {
    CompletableFuture<SignedQuote> quote = new CompletableFuture<>();
    try {
      thread.execute(() -> join(ask, quote));
    } catch (RejectedExecutionException closed) {
      quote.completeExceptionally(
          new QuoteUnavailableException("the node is stopping", Reason.NOBODY_TO_ASK));
    }
    return quote;
  }

  /** A command waits for this symbol now: a refresh of it that waits for its turn goes first. */
  @Override
  public void hurry(String symbol) {
    onDeskThread(
        () -> {
          Flight flight = flights.get(symbol);
          if (flight != null && refreshesWaiting.remove(flight)) {
            flight.isRefresh = false;
            commandsWaiting.add(flight);
            letNextHaveItsTurn(commandsWaiting);
          }
        });
  }

  @Override
  public String whyLate(String symbol) {
    Flight flight = flights.get(symbol);
    FailedCall cause = flight == null ? null : flight.cause;
    if (cause != null) {
      return cause.forTrader();
    }
    String outage = watch.outage();
    if (!outage.isEmpty()) {
      return PriceProblems.text(outage);
    }
    if (flight != null && !flight.hasTurn) {
      return "too many other prices are being fetched";
    }
    return flight != null && watch.isMute(flight.place)
        ? "the quote proxy does not answer"
        : QuoteSource.super.whyLate(symbol);
  }

  /** Brings {@link #health} up to date and logs what has changed, in the background. */
  public void pollProxy() {
    onDeskThread(watch::poll);
  }

  /** The fields that describe the proxy and its source. */
  public PriceHealth health() {
    return watch.health();
  }

  @Override
  public Optional<HttpSourceStatus> budget() {
    Optional<HttpSourceStatus> known = watch.budget();
    if (known.isEmpty()) {
      pollProxy();
    }
    return known;
  }

  @Override
  public void forgetBudget() {
    watch.forget();
  }

  public Figures figures() {
    return new Figures(
        received.sum(),
        refused.sum(),
        failed.sum(),
        clockAlarm.noticed(),
        fetched.sum(),
        outage.isOn(nanos.getAsLong()));
  }

  /** Abandons what is under way: those futures fail. */
  @Override
  public void close() {
    thread.execute(
        () ->
            List.copyOf(flights.values())
                .forEach(flight -> giveUp(flight, "the node is stopping", Reason.NOBODY_TO_ASK)));
    thread.shutdown();
    proxies.forEach(ProxyLink::close);
  }

  private void join(QuoteAsk ask, CompletableFuture<SignedQuote> quote) {
    Flight flight = flights.get(ask.key());
    boolean isNew = flight == null;
    if (isNew) {
      flight = new Flight(ask);
    }
    flight.quote.whenComplete(
        (value, failure) -> {
          if (failure == null) {
            quote.complete(value);
          } else {
            quote.completeExceptionally(failure);
          }
        });
    if (isNew) {
      begin(flight);
    }
  }

  private void begin(Flight flight) {
    flights.put(flight.ask.key(), flight);
    if (proxies.isEmpty()) {
      LOG.atLevel(outage.countUnanswered() ? Level.WARN : Level.DEBUG)
          .log("no quote for {}: this node was started without --quote-proxy", flight.ask.symbol());
      giveUp(flight, "this node has no quote proxy", Reason.NOBODY_TO_ASK);
    } else if (flight.ask.isScheduled()) {
      // The schedule bounds its own requests, and waits for no place that traders can occupy.
      depart(flight);
    } else if (mayTakeTurn(flight)) {
      takeTurn(flight);
    } else if (line(flight).size() < QuoteLimits.QUOTES_WAITING_MAX) {
      line(flight).add(flight);
      later(() -> giveUpWaiting(flight), QuoteLimits.QUOTE_TURN_MILLIS_MAX);
    } else {
      giveUp(
          flight, QuoteLimits.QUOTES_WAITING_MAX + " symbols wait for a price", Reason.DESK_FULL);
    }
  }

  private ArrayDeque<Flight> line(Flight flight) {
    return flight.isRefresh ? refreshesWaiting : commandsWaiting;
  }

  /** Refreshes leave some places to commands. */
  private boolean mayTakeTurn(Flight flight) {
    return outstanding < QuoteLimits.QUOTES_OUTSTANDING_MAX
        && (!flight.isRefresh || refreshesOutstanding < QuoteLimits.REFRESHES_OUTSTANDING_MAX);
  }

  private void giveUpWaiting(Flight flight) {
    if (!flight.hasTurn && line(flight).remove(flight)) {
      giveUp(
          flight,
          "its turn did not come in " + QuoteLimits.QUOTE_TURN_MILLIS_MAX + " ms",
          Reason.DESK_FULL);
    }
  }

  private void takeTurn(Flight flight) {
    outstanding++;
    refreshesOutstanding += flight.isRefresh ? 1 : 0;
    flight.hasTurn = true;
    depart(flight);
  }

  private void depart(Flight flight) {
    flight.firstPlace = preferredPlace;
    flight.deadlineNanos =
        nanos.getAsLong() + TimeUnit.MILLISECONDS.toNanos(QuoteLimits.QUOTE_DEADLINE_MILLIS);
    call(flight);
  }

  private void call(Flight flight) {
    if (flight.quote.isDone()) {
      return;
    }
    long leftMillis = leftMillis(flight);
    if (leftMillis <= 0) {
      giveUp(
          flight,
          flight.cause == null ? flight.lastFault : flight.cause.forTrader(),
          Reason.NOT_IN_TIME);
      return;
    }
    int place = (flight.firstPlace + flight.tries) % proxies.size();
    flight.place = place;
    ProxyLink proxy = proxies.get(place);
    if (flight.tries > 0) {
      proxy.connectAtOnce();
    }
    QuoteRequest request = flight.ask.request(flight.isRefresh);
    long deadlineMillis = Math.min(leftMillis, QuoteLimits.QUOTE_CALL_MILLIS_MAX);
    proxy.ask(request, deadlineMillis, new Answer(flight, place));
  }

  /** Carries a proxy's answer to the desk's thread. */
  private final class Answer implements StreamObserver<SignedQuote> {
    private final Flight flight;
    private final int place;
    private SignedQuote value;

    Answer(Flight flight, int place) {
      this.flight = flight;
      this.place = place;
    }

    @Override
    public void onNext(SignedQuote quote) {
      value = quote;
    }

    @Override
    public void onError(Throwable failure) {
      onDeskThread(
          flight,
          () ->
              proxyFailed(flight, place, Status.fromThrowable(failure), QuoteFailures.in(failure)));
    }

    @Override
    public void onCompleted() {
      if (value == null) {
        onError(Status.INTERNAL.withDescription("an answer without a quote").asException());
      } else {
        onDeskThread(flight, () -> proxyAnswered(flight, place, value));
      }
    }
  }

  private void proxyAnswered(Flight flight, int place, SignedQuote quote) {
    if (flight.quote.isDone()) {
      return;
    }
    clockAlarm.saw(proxies.get(place).endpoint(), quote, flight.ask, flight.waitedMillis());
    Optional<String> fault = check.fault(quote, flight.ask, flight.waitedMillis());
    if (fault.isPresent()) {
      refused.increment();
      if (!flight.wasRefused && !watch.hasFault(place)) {
        LOG.warn("refused a quote for {}: {}", flight.ask.symbol(), fault.get());
      }
      flight.wasRefused = true;
      tryNext(flight, place, FailedCall.refusedQuote(fault.get()), 0);
      return;
    }
    received.increment();
    watch.priced(place, quote.getCached());
    outage.answered();
    if (!quote.getCached()) {
      fetched.increment();
    }
    preferredPlace = place;
    land(flight);
    flight.quote.complete(quote);
  }

  private void proxyFailed(Flight flight, int place, Status status, QuoteFailure said) {
    failed.increment();
    String description = status.getDescription();
    if (status.getCode() == Status.Code.NOT_FOUND && QuoteFailures.isFinal(said)) {
      outage.answered();
      giveUp(flight, new QuoteUnavailableException(description, Reason.REJECTED, said));
      return;
    }
    if (status.getCode() == Status.Code.FAILED_PRECONDITION) {
      clockAlarm.refusedToAsk(
          proxies.get(place).endpoint(), description, flight.ask, flight.waitedMillis());
    }
    tryNext(
        flight,
        place,
        FailedCall.of(status, said, watch.isMute(place)),
        said.getRetryAfterMillis());
  }

  private void countFailure(Flight flight, int place, FailedCall call, long pauseMillis) {
    // One that may use only a part of the budget says nothing about the rest.
    boolean isRationed = flight.isRefresh || flight.ask.isNextPrice();
    if (isRationed && call.problem().equals(PriceProblems.BUDGET)) {
      return;
    }
    watch.failed(place, flight.ask.symbol(), call, pauseMillis);
    if (call.problem().equals(PriceProblems.SOURCE_ERROR)) {
      outage.symbolFailed(flight.ask.symbol(), nanos.getAsLong());
    } else {
      outage.failed(nanos.getAsLong());
    }
  }

  private void tryNext(Flight flight, int place, FailedCall call, long pauseMillis) {
    countFailure(flight, place, call, pauseMillis);
    flight.failed(place, call);
    boolean beginsRound = flight.tries % proxies.size() == 0;
    flight.pauseMillis = beginsRound ? pauseMillis : Math.min(pauseMillis, flight.pauseMillis);
    flight.tries++;
    int rounds = flight.tries / proxies.size();
    if (flight.tries % proxies.size() != 0) {
      call(flight);
      return;
    }
    // A command that waited out the pause here could pass its client's deadline, and end unknown.
    boolean mayWait = flight.isRefresh && !flight.ask.isScheduled() && !flight.ask.isValuation();
    if (flight.pauseMillis > 0 && (!mayWait || flight.pauseMillis >= leftMillis(flight))) {
      giveUp(flight, flight.cause.forTrader(), Reason.PAUSED);
      return;
    }
    long backoff =
        Math.min(
            (long) QuoteLimits.QUOTE_PAUSE_MILLIS_MIN << Math.min(rounds - 1, 10),
            QuoteLimits.QUOTE_PAUSE_MILLIS_MAX);
    long pause = Math.max(backoff, flight.pauseMillis);
    later(() -> call(flight), Math.max(1, Math.min(pause, leftMillis(flight))));
  }

  private long leftMillis(Flight flight) {
    return TimeUnit.NANOSECONDS.toMillis(flight.deadlineNanos - nanos.getAsLong());
  }

  private void giveUp(Flight flight, String why, Reason reason) {
    if (reason == Reason.NOT_IN_TIME) {
      boolean isNews = outage.countUnanswered() && watch.outage().isEmpty();
      LOG.atLevel(isNews ? Level.WARN : Level.DEBUG)
          .log("no quote for {}: {}", flight.ask.symbol(), flight.lastFault);
    }
    QuoteFailure said =
        QuoteFailure.newBuilder()
            .setProblem(flight.lastProblem)
            .setRetryAfterMillis(reason == Reason.PAUSED ? flight.pauseMillis : 0)
            .build();
    giveUp(flight, new QuoteUnavailableException(why, reason, said));
  }

  private void giveUp(Flight flight, QuoteUnavailableException failure) {
    if (!flight.quote.isDone()) {
      land(flight);
      flight.quote.completeExceptionally(failure);
    }
  }

  /** The flight is over: the symbol may be asked for again, and the next one has its turn. */
  private void land(Flight flight) {
    flights.remove(flight.ask.key());
    if (!flight.hasTurn) {
      line(flight).remove(flight);
      return;
    }
    outstanding--;
    refreshesOutstanding -= flight.isRefresh ? 1 : 0;
    letNextHaveItsTurn(commandsWaiting);
    letNextHaveItsTurn(refreshesWaiting);
  }

  private void letNextHaveItsTurn(ArrayDeque<Flight> line) {
    Flight next = line.peek();
    if (next != null && mayTakeTurn(next) && !thread.isShutdown()) {
      takeTurn(line.remove());
    }
  }

  /** A fault of our own must not leave a symbol without a price for ever. */
  private void onDeskThread(Flight flight, Runnable task) {
    onDeskThread(
        () -> {
          try {
            task.run();
          } catch (RuntimeException unforeseen) {
            LOG.error(
                "unexpected error while handling a quote for {}", flight.ask.symbol(), unforeseen);
            if (!flight.quote.isDone()) {
              giveUp(flight, "unexpected error: " + unforeseen, Reason.NOT_IN_TIME);
            }
          }
        });
  }

  private void onDeskThread(Runnable task) {
    try {
      thread.execute(task);
    } catch (RejectedExecutionException closed) {
      LOG.debug("a quote proxy answered after quote fetching had stopped");
    }
  }

  private void later(Runnable task, long millis) {
    if (!thread.isShutdown()) {
      thread.schedule(task, millis, TimeUnit.MILLISECONDS);
    }
  }
}
