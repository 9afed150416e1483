package io.rialto.node.trading;

import io.grpc.ServerMethodDefinition;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.rialto.node.access.Identity;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.application.ApplicationOptions;
import io.rialto.node.application.AskedQuery;
import io.rialto.node.application.AuditXml;
import io.rialto.node.application.DeclaredService;
import io.rialto.node.application.HeapShare;
import io.rialto.node.application.Prefetched;
import io.rialto.node.application.StateReads;
import io.rialto.node.application.WatchLimits;
import io.rialto.node.application.WatchReplies;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.AuditBlocks;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.CallRules;
import io.rialto.node.machine.trading.ChangeReader;
import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.Trading;
import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.options.IngressOptions;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.EntryCap;
import io.rialto.node.sequencer.ExternalInput;
import io.rialto.node.sequencer.Request;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.sequencer.SettingGate;
import io.rialto.node.sequencer.Verdict;
import io.rialto.node.trading.market.MarketFeed;
import io.rialto.node.trading.quotes.QuoteDesk;
import io.rialto.node.trading.quotes.QuoteKeys;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.PriceHealth;
import io.rialto.proto.cluster.QuoteFigures;
import io.rialto.proto.cluster.Symbols;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.QuoteText;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.WatchRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Trading at a node's port: watchers see accounts and quotes. */
public final class TradingAdapter implements ApplicationAdapter {
  /** How often the leader asks a quote proxy for its source and budget. */
  private static final int PROXY_STATUS_MILLIS = 2_000;

  private static final Logger LOG = LoggerFactory.getLogger(TradingAdapter.class);

  private final ReplicatedMachine machine;
  private final QuoteDesk desk;
  private final MarketFeed market;
  private final QuoteInput input;
  private final SymbolGate symbols;
  private final TypedCalls calls;
  private final PriceAlarms alarms = new PriceAlarms(LOG::warn);

  /** 0 unless this node leads, so that a halt raises one alert. */
  private volatile int haltedByMove;

  TradingAdapter(
      ReplicatedMachine machine,
      CallRules rules,
      IngressOptions node,
      ApplicationOptions options,
      QuoteKeys keys) {
    this.machine = machine;
    desk = new QuoteDesk(node.transport(), options.quoteProxies(), keys, node.clock()::nanos);
    input = new QuoteInput(machine, desk);
    market = new MarketFeed(node.transport(), options.quoteProxies());
    calls = new TypedCalls(machine, rules, input, market);
    symbols = new SymbolGate(machine, options.symbolsAtBootstrap());
  }

  @Override
  public ExternalInput input() {
    return input;
  }

  @Override
  public DeclaredService service() {
    return new TradingCallsService();
  }

  @Override
  public EntryCap newEntryCap() {
    return new AccountCap(machine);
  }

  @Override
  public List<HeapShare<Request>> heapShares() {
    return OrderShares.of(machine);
  }

  @Override
  public SettingGate settings() {
    return symbols;
  }

  @Override
  public void start(Sequencer sequencer, ScheduledExecutorService timer) {
    calls.polls().start(timer);
    market.start();
    timer.scheduleWithFixedDelay(
        () -> watchPrices(sequencer), 0, PROXY_STATUS_MILLIS, TimeUnit.MILLISECONDS);
    timer.scheduleWithFixedDelay(
        () -> refreshTriggers(sequencer),
        TradingLimits.TRIGGER_REFRESH_MILLIS,
        TradingLimits.TRIGGER_REFRESH_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  private void watchPrices(Sequencer sequencer) {
    if (sequencer.leading()) {
      desk.pollProxy();
      alarms.saw(health(), System.nanoTime());
    }
  }

  private PriceHealth health() {
    PriceHealth.Builder health = desk.health().toBuilder().setHaltedByMove(haltedByMove);
    input.checks().describe(health);
    health.setValuationsWaiting(input.wanted().isWaitingForBudget());
    return health.build();
  }

  private void refreshTriggers(Sequencer sequencer) {
    try {
      haltedByMove = sequencer.leading() ? TradingStatus.of(machine.standing()).haltedByMove() : 0;
      if (sequencer.leading()) {
        List<ArmedSymbol> armed = machine.withMachine(Trading::armedSymbols);
        List<PriceReader.ClosingFetch> closing = machine.withMachine(PriceReader::closingFetches);
        sequencer.whileLeading(logTime -> input.refresh(armed, closing, logTime));
      }
    } catch (RejectedExecutionException stopping) {
      LOG.debug("no refresh: the node is stopping");
    } catch (RuntimeException e) {
      // The machine may be away for a moment, while a snapshot is installed; a later look succeeds.
      LOG.warn("armed triggers could not be looked up", e);
    }
  }

  @Override
  public void close() {
    calls.polls().close();
    market.close();
    desk.close();
  }

  @Override
  public List<ServerMethodDefinition<?, ?>> methods(StateReads reads, Sequencer sequencer) {
    return new TradingMethods(
            reads, input.checks(), new Stocks(machine), () -> symbols.switchToExchange(sequencer))
        .all();
  }

  @Override
  public List<MeterBinder> metrics(Sequencer sequencer) {
    return List.of(new QuoteMetrics(this::quotes, sequencer.answered().counts()));
  }

  @Override
  public void describe(Standing standing, NodeStatus.Builder status) {
    TradingStatus own = TradingStatus.of(standing);
    status.setQuotes(quotes());
    status.setSymbols(own.hasExchangeSymbols() ? Symbols.EXCHANGE : Symbols.COURSE);
    boolean isMarket = own.newestCryptokey().startsWith(QuoteText.MARKET_PREFIX);
    status.setHasMarketPrices(isMarket);
    status.setHasContestPrices(
        !isMarket && own.newestCryptokey().startsWith(QuoteText.CONTEST_PREFIX));
    status.setContestSeedFingerprint(QuoteText.seedFingerprintIn(own.newestCryptokey()));
    status.setKeepsPriceKind(SourceGuard.isBound(machine, own));
    if (QuoteText.isReal(own.newestCryptokey())) {
      status.setPriceSource(own.newestCryptokey().substring(QuoteText.API_PREFIX.length()));
    }
  }

  private QuoteFigures quotes() {
    QuoteDesk.Figures quotes = desk.figures();
    return QuoteFigures.newBuilder()
        .setReceived(quotes.received())
        .setRefused(quotes.refused())
        .setFailed(quotes.failed())
        .setClocksApart(quotes.clocksApart())
        .setFetched(quotes.fetched())
        .setFailing(quotes.isFailing())
        .setHealth(health())
        .build();
  }

  @Override
  public Verdict admit(Command command, Identity sender) {
    return command.hasCall() ? calls.admit(command, sender) : new CourseCommand(command);
  }

  @Override
  public Optional<String> fault(WatchRequest request) {
    if (request.getUsersCount() > TradingLimits.WATCH_USERS_MAX) {
      return Optional.of(
          request.getUsersCount()
              + " users, more than "
              + TradingLimits.WATCH_USERS_MAX
              + " at once");
    }
    return request.getUsersList().stream()
        .map(CommandShape::checkUser)
        .flatMap(Optional::stream)
        .findFirst();
  }

  @Override
  public Reply reply(Result result) {
    return TradingReplies.reply(result);
  }

  @Override
  public QueryReply.Builder query(AskedQuery query) {
    return calls.query(query);
  }

  @Override
  public CompletableFuture<Prefetched> whenDue(MachineCall query, Identity asker) {
    return calls.whenDue(query, asker);
  }

  @Override
  public void dump(AuditBlock block, DumpLogRequest request, AuditXml xml) {
    String user = request.getUser();
    TradingXml events = new TradingXml(xml);
    for (AuditEvent event :
        request.getWithFills() ? AuditBlocks.decodeWithFills(block) : AuditBlocks.decode(block)) {
      if (request.getWithoutQuotes() && event instanceof AuditEvent.QuoteServer) {
        continue;
      }
      if (user.isEmpty() || event.user().equals(user)) {
        events.write(event);
      }
    }
  }

  @Override
  public Optional<News> newsBehind(StateView view, long index) {
    return ChangeReader.behind(view, index, WatchLimits.WATCH_ENTRIES_MAX)
        .map(changed -> new ChangedAccounts(view, changed));
  }

  @Override
  public boolean tellAll(StateView view, Set<String> users, WatchReplies replies) {
    boolean[] goesOn = {users.stream().allMatch(user -> tellAccount(view, user, replies))};
    if (users.isEmpty()) {
      AccountReader.users(view, user -> goesOn[0] = tellAccount(view, user, replies));
    }
    return goesOn[0]
        && ChangeReader.quotes(view).stream()
            .map(TradingReplies::latestQuote)
            .allMatch(replies::add);
  }

  private static boolean tellAccount(StateView view, String user, WatchReplies replies) {
    var summary = AccountReader.summary(view, user);
    return summary == null || replies.add(TradingReplies.summary(summary));
  }

  private record ChangedAccounts(StateView view, ChangeReader.Changed changed) implements News {
    @Override
    public int count() {
      return changed.users().size();
    }

    @Override
    public boolean tell(Set<String> users, WatchReplies replies) {
      Stream<String> told =
          users.isEmpty()
              ? changed.users().stream()
              : users.stream().filter(changed.users()::contains);
      return told.allMatch(user -> tellAccount(view, user, replies))
          && changed.quotes().stream().map(TradingReplies::latestQuote).allMatch(replies::add);
    }
  }
}
