package io.rialto.node.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.sdk.Commands;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.raft.LocalMachine;
import io.rialto.node.trading.AccountCap;
import io.rialto.node.trading.QuoteInput;
import io.rialto.node.trading.TradingRequests;
import io.rialto.node.trading.quotes.QuoteAsk;
import io.rialto.node.trading.quotes.QuoteSource;
import io.rialto.node.trading.quotes.QuoteUnavailableException;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.log.LoggedQuote;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.SignedQuote;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.SessionCommand;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A leader's lanes and prices over a real state machine, on the test's thread. Time passes, lookups
 * end and entries are applied only when the test says so.
 */
final class SteppedLeader implements EntryAssembly.Surroundings, QuoteSource, AutoCloseable {
  private record Fetch(QuoteAsk ask, CompletableFuture<SignedQuote> quote) {}

  final LocalMachine machine = new LocalMachine("n1");
  final List<QuoteAsk> asked = new ArrayList<>();
  HttpSourceStatus budget = HttpSourceStatus.getDefaultInstance();

  private final QuoteInput quotes = new QuoteInput(machine, this);
  private final EntryAssembly assembly =
      new EntryAssembly(machine, quotes, new AccountCap(machine), this);
  private final Map<String, Fetch> lookups = new LinkedHashMap<>();
  private final Map<EntryInFlight, LogEntry> inFlight = new LinkedHashMap<>();
  private final IdentityHashMap<Waiting, Result> results = new IdentityHashMap<>();
  private final IdentityHashMap<Waiting, Refusal> refusals = new IdentityHashMap<>();
  private long millis = LargeAccountsTest.NOW_MILLIS;
  private long entries;
  private long term = 1;

  SteppedLeader() {
    LargeAccountsTest.found(machine);
    machine.onApplied(assembly::applied);
    assembly.elected();
  }

  static Waiting request(String id, Command command) {
    return Operations.requestCommand(
        Caller.NOBODY,
        ExecuteRequest.newBuilder().setRequestId(id).setCommand(command).build(),
        TradingRequests.of(command),
        null);
  }

  static Waiting request(Command command) {
    return request("", command);
  }

  static Waiting inSession(long session, long sequence, Command command) {
    SessionCommand.Builder sent =
        SessionCommand.newBuilder().setSession(session).setSequence(sequence).setCommand(command);
    return Operations.sessionCommand(
        Caller.NOBODY, sent.build(), TradingRequests.of(command), null, 0);
  }

  /** A market order for one share. */
  static Command order(String user, String clientId, String symbol) {
    return Commands.call(
        user,
        PlaceOrderRequest.newBuilder()
            .setClientId(clientId)
            .setSymbol(symbol)
            .setSide("buy")
            .setType("market")
            .setShares(1)
            .build());
  }

  void fillAtNextPrice() {
    SetRulesRequest.Builder rules =
        SetRulesRequest.newBuilder().setFills("next-price").setPriceIntervalMillis(1_000);
    assertDone(send(Commands.call("admin", rules.build())));
  }

  long openSession() {
    Waiting open = Operations.openSession(Caller.NOBODY, null);
    send(open);
    return results.get(open).reply().session();
  }

  Waiting within(long timeoutMillis, Waiting operation) {
    return operation.until(InputDeadline.of(nanos(), TimeUnit.MILLISECONDS.toNanos(timeoutMillis)));
  }

  List<Waiting> send(Command... commands) {
    return send(List.of(commands).stream().map(SteppedLeader::request).toList());
  }

  List<Waiting> send(Waiting... operations) {
    return send(List.of(operations));
  }

  List<Waiting> send(List<Waiting> operations) {
    operations.forEach(assembly::add);
    run();
    return operations;
  }

  /** One turn, whose entry stays in flight until the next {@link #run}. */
  void submit(Waiting operation) {
    assembly.add(operation);
    submitEntry();
    assembly.lookAhead();
  }

  /** Until nothing more happens. */
  void run() {
    do {
      applyEntries();
    } while (submitEntry() || assembly.sendBackOverdue());
    assembly.lookAhead();
  }

  boolean submitEntry() {
    EntryBuilder entry = new EntryBuilder("n1", millis);
    entry.forFormat(Chassis.NEWEST_FORM);
    assembly.fill(entry, entries + 1, millis);
    if (!entry.isEmpty()) {
      inFlight.put(EntryInFlight.of(++entries, term, entry, List.of()), entry.build());
    }
    return !entry.isEmpty();
  }

  private void applyEntries() {
    inFlight.forEach(
        (entry, logged) -> {
          EntryResult applied = machine.submit(logged).join();
          assembly.ended(entry);
          quotes.settled(entry.number());
          for (int at = 0; at < entry.operations().size(); at++) {
            results.put(entry.operations().get(at), applied.results().get(at));
          }
        });
    inFlight.clear();
  }

  void pass(long moreMillis) {
    millis += moreMillis;
    run();
  }

  /** What a leader does twice a second. */
  void refresh() {
    quotes.refresh(
        machine.withMachine(Trading::armedSymbols),
        machine.withMachine(PriceReader::closingFetches),
        millis);
    run();
  }

  void loseAndRegainLeadership() {
    assembly.takeAll().forEach(each -> refusals.put(each, Refusal.notLeader(null)));
    term++;
    assembly.elected();
  }

  /** The symbols of the lookups in flight, oldest first. */
  List<String> inFlight() {
    return List.copyOf(lookups.keySet());
  }

  /** The quote arrives, and nothing else happens yet. */
  void arrive(String symbol) {
    Fetch fetch = lookups.remove(symbol);
    fetch
        .quote()
        .complete(
            SignedQuote.newBuilder()
                .setSymbol(symbol)
                .setUser(fetch.ask().user())
                .setNumber(fetch.ask().number())
                .setPriceCents(1_00)
                .setTimeMillis(millis)
                .setQuoteServerTimeMillis(millis)
                .build());
  }

  void answer(String... symbols) {
    for (String symbol : symbols) {
      arrive(symbol);
      run();
    }
  }

  void fail(String symbol, QuoteUnavailableException failure) {
    failOnly(symbol, failure);
    run();
  }

  /** The lookup fails, and nothing else happens yet. */
  void failOnly(String symbol, QuoteUnavailableException failure) {
    lookups.remove(symbol).quote().completeExceptionally(failure);
  }

  List<String> loggedSymbols() {
    return machine.log().stream()
        .flatMap(entry -> entry.getQuotesList().stream())
        .map(LoggedQuote::getSymbol)
        .toList();
  }

  Result resultOf(Waiting operation) {
    return results.get(operation);
  }

  Refusal refusalOf(Waiting operation) {
    return refusals.get(operation);
  }

  boolean waits(Waiting operation) {
    return !results.containsKey(operation) && !refusals.containsKey(operation);
  }

  void assertDone(List<Waiting> operations) {
    assertThat(operations)
        .map(each -> results.containsKey(each) ? resultOf(each).reply().outcome() : refusalOf(each))
        .map(String::valueOf)
        .containsOnly(Outcome.OK.toString());
  }

  @Override
  public CompletableFuture<SignedQuote> fetch(QuoteAsk ask) {
    Fetch fetch = new Fetch(ask, new CompletableFuture<>());
    if (!ask.isScheduled()) {
      asked.add(ask);
      lookups.put(ask.symbol(), fetch);
    }
    return fetch.quote();
  }

  @Override
  public void hurry(String symbol) {
    // No lookup waits for its turn here.
  }

  @Override
  public Optional<HttpSourceStatus> budget() {
    return Optional.of(budget);
  }

  @Override
  public long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  @Override
  public void post(Runnable task) {
    task.run();
  }

  @Override
  public long stampMillis() {
    return millis;
  }

  @Override
  public long termLed() {
    return term;
  }

  @Override
  public void waitedForInput(long nanos) {
    // EntryAssemblyTest checks this figure.
  }

  @Override
  public void sendBack(List<Waiting> operations, Refusal first, Refusal behind) {
    operations.forEach(
        each -> refusals.put(each, each.isSameAs(operations.get(0)) ? first : behind));
  }

  @Override
  public void close() {
    machine.close();
  }
}
