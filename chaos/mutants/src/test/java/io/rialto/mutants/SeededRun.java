package io.rialto.mutants;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.chaos.audit.TypedCalls;
import io.rialto.chaos.check.CheckOutcome;
import io.rialto.chaos.check.HistoryCheck;
import io.rialto.chaos.history.Answer;
import io.rialto.chaos.history.Call;
import io.rialto.chaos.history.HistoryRecord;
import io.rialto.chaos.history.HistoryWriter;
import io.rialto.client.sdk.CommandResult;
import io.rialto.node.application.AuditXml;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.AuditBlocks;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.CallRules;
import io.rialto.node.machine.trading.DeclaredCall;
import io.rialto.node.machine.trading.Detail;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.MissingQuote;
import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.QueryContext;
import io.rialto.node.machine.trading.Quote;
import io.rialto.node.machine.trading.SymbolSetting;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.trading.HostedTrading;
import io.rialto.node.trading.TradingReplies;
import io.rialto.node.trading.TradingXml;
import io.rialto.proto.calls.EventPage;
import io.rialto.proto.calls.ListEventsRequest;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A seeded log on the real state machine, in memory, recorded as a chaos run would record it. */
final class SeededRun implements QueryContext, QueryContext.AuditSource {
  private static final int ENTRIES = 250;
  private static final int FETCH_MILLIS_MAX = 500;
  private static final List<Integer> PAUSES_MILLIS =
      List.of(0, 0, 0, 1, 1, 1, 1, 999, 1_000, 10_000, 30_000);
  private static final String NODE = "n1";

  final List<HistoryRecord> records = new ArrayList<>();
  final String auditLog;

  private final InMemoryState state = new InMemoryState();
  private final Map<String, String> cursors = new HashMap<>();
  private final int settledPerEntryMax;
  private final Random random;
  private final RandomTrades trades;
  private final RandomAdministration administration;
  private final boolean isGroup;
  private final String cryptokey;
  private final HostedMachine.Decoder decoder;
  private final Chassis machine;
  private long nowMillis = 1_790_000_000_000L;
  private long index;

  /** Null before storage format 8. */
  private RandomContest contest;

  private long lastNumber;
  private boolean isFirstCommand = true;

  SeededRun(long seed, int settledPerEntryMax) {
    this(seed, settledPerEntryMax, false);
  }

  SeededRun(long seed, int settledPerEntryMax, boolean isGroup) {
    this(seed, settledPerEntryMax, isGroup, ENTRIES);
  }

  /**
   * After the entry of this index, the cluster is upgraded to storage format 8 and has contests.
   */
  SeededRun(long seed, int settledPerEntryMax, boolean isGroup, int upgradeIndex) {
    this(seed, settledPerEntryMax, isGroup, upgradeIndex, ENTRIES);
  }

  /** The same with a later upgrade to storage format 9, from which on rankings are corrected. */
  SeededRun(
      long seed, int settledPerEntryMax, boolean isGroup, int upgradeIndex, int formatNineIndex) {
    this(seed, settledPerEntryMax, isGroup, upgradeIndex, formatNineIndex, ENTRIES);
  }

  /** The same with an upgrade to storage format 10. */
  SeededRun(
      long seed,
      int settledPerEntryMax,
      boolean isGroup,
      int upgradeIndex,
      int formatNineIndex,
      int formatTenIndex) {
    this(seed, settledPerEntryMax, isGroup, upgradeIndex, formatNineIndex, formatTenIndex, ENTRIES);
  }

  /** The same with real prices, and an upgrade to storage format 11. */
  SeededRun(
      long seed,
      int settledPerEntryMax,
      boolean isGroup,
      int upgradeIndex,
      int formatNineIndex,
      int formatTenIndex,
      int formatElevenIndex) {
    cryptokey = formatElevenIndex < ENTRIES ? "api:feed" : "key";
    this.isGroup = isGroup;
    this.settledPerEntryMax = settledPerEntryMax;
    random = new Random(seed);
    trades = new RandomTrades(random, isGroup ? "b.us" : "b");
    administration = new RandomAdministration(random, trades);
    HostedTrading trading =
        new HostedTrading(new MachineLimits(1, 1, 1, 100, 1 << 16, settledPerEntryMax));
    decoder = trading.newDecoder();
    machine = new Chassis(state, trading);
    ClusterLife life = new ClusterLife(1, ClusterLife.FIRST_SESSION_MIN, false);
    apply(new Entry(1, 1, life, 7, null, NODE, nowMillis, List.of(), List.of()));
    records.add(new HistoryRecord.RunBegan(0, 1, nowMillis, seed, List.of(), false, 1));
    while (index < ENTRIES) {
      if (index == upgradeIndex) {
        upgrade(8, List.of(new SymbolSetting.SwitchToExchange()));
        contest = new RandomContest(random, trades);
      }
      if (index == formatNineIndex) {
        upgrade(9, List.of());
        contest.beginCorrections();
      }
      if (index == formatTenIndex) {
        upgrade(10, List.of());
        trades.isFormatTen = true;
      }
      if (index == formatElevenIndex) {
        upgrade(11, List.of());
        trades.isFormatEleven = true;
      }
      readFeed(random.nextBoolean() ? "" : trades.any(RandomTrades.USERS));
      trade();
      readAccount(trades.any(RandomTrades.USERS));
      if (contest != null) {
        contest.read(this::ask);
      }
    }
    recordStatus();
    records.add(new HistoryRecord.AuditTaken(records.size(), NODE, "audit.xml", index));
    records.add(new HistoryRecord.RunEnded(records.size(), ""));
    auditLog = dump();
  }

  /** Checks a history and an audit log: this run's, or damaged copies of them. */
  CheckOutcome check(Path folder, List<HistoryRecord> history, String xml) throws IOException {
    Path file = folder.resolve("history.jsonl");
    try (HistoryWriter writer = HistoryWriter.create(file)) {
      history.forEach(writer::write);
    }
    Files.writeString(folder.resolve("audit.xml"), xml);
    return HistoryCheck.check(file, settledPerEntryMax);
  }

  private EntryResult apply(Entry entry) {
    EntryResult result = machine.apply(entry, true);
    state.write(result.changes());
    index = entry.index();
    return result;
  }

  private void upgrade(int format, List<Fact> facts) {
    recordStatus();
    apply(new Entry(index + 1, 1, null, format, null, NODE, ++nowMillis, facts, List.of()));
    recordStatus();
    // The audit log cannot tell whether a quote that was fetched before the upgrade came after it.
    nowMillis += FETCH_MILLIS_MAX;
  }

  private void recordStatus() {
    NodeStatus status =
        NodeStatus.newBuilder().setRowForm(machine.rowForm()).setLogTimeMillis(nowMillis).build();
    records.add(new HistoryRecord.NodeSeen(records.size(), NODE, status, 0, false));
  }

  private void trade() {
    nowMillis += trades.any(PAUSES_MILLIS);
    List<Fact> facts = new ArrayList<>();
    (isGroup ? List.of("A", "B", "B.US") : RandomTrades.SYMBOLS)
        .stream()
            .filter(any -> random.nextInt(isGroup ? 4 : 8) == 0)
            .map(symbol -> quote(symbol, "ann"))
            .forEach(facts::add);
    for (PriceReader.ClosingFetch fetch : PriceReader.closingFetches(machine)) {
      if (random.nextBoolean() && (contest == null || !contest.hasOutage(nowMillis))) {
        facts.add(quote(fetch.symbol(), "@schedule"));
      }
    }
    if (random.nextBoolean() && (contest == null || random.nextInt(5) == 0)) {
      facts.add(new MissingQuote("B", Detail.FOREIGN_CURRENCY));
    }
    List<Command> commands =
        Stream.generate(() -> next().toBuilder().setNumber(++lastNumber).build())
            .limit(random.nextInt(5))
            .toList();
    List<Operation> operations = new ArrayList<>();
    int first = records.size();
    for (Command command : commands) {
      invoke(new Call.Request("", command));
      String caller = contest != null && random.nextInt(5) == 0 ? command.getUser() : "";
      operations.add(
          new Operation.RequestCommand("", caller, decoder.command(command, Integer.MAX_VALUE)));
    }
    if (isGroup && index % 5 == 0) {
      operations.add(
          new Operation.PutUser(trades.any(List.of("di", "eve")), true, null, null, null));
    }
    EntryResult result = apply(new Entry(index + 1, 1, NODE, nowMillis, facts, operations));
    for (int i = 0; i < commands.size(); i++) {
      Reply reply = TradingReplies.reply(result.results().get(i));
      trades.heard(commands.get(i), reply);
      CommandResult.Kind kind =
          reply.getCode() == ResultCode.OK ? CommandResult.Kind.DONE : CommandResult.Kind.REJECTED;
      answer(first + i, new Answer.OfCommand(new CommandResult(kind, reply, 0, 0, 1)));
    }
  }

  private Command next() {
    if (isGroup && isFirstCommand) {
      isFirstCommand = false;
      return administration.rules();
    }
    if (contest != null && contest.isDue()) {
      return contest.next(nowMillis);
    }
    return isGroup && random.nextInt(6) == 0 ? administration.next() : trades.next(nowMillis);
  }

  private Quote quote(String symbol, String user) {
    long fetchedMillis =
        nowMillis - (contest == null ? 0 : trades.any(List.of(0, 0, 1, FETCH_MILLIS_MAX)));
    return new Quote(
        symbol,
        trades.any(RandomTrades.PRICES),
        user,
        ++lastNumber,
        0,
        fetchedMillis,
        isGroup ? administration.sourceTime(fetchedMillis) : fetchedMillis,
        cryptokey,
        "proxy",
        "k",
        new byte[1]);
  }

  private void readAccount(String user) {
    var summary = AccountReader.summary(state, user);
    if (summary != null) {
      answer(
          invoke(new Call.Read(user, Consistency.STRICT)),
          new Answer.OfRead(
              SummaryReply.newBuilder()
                  .setCode(ResultCode.OK)
                  .setLogIndex(index)
                  .setLogTimeMillis(nowMillis)
                  .setSummary(TradingReplies.summary(summary))
                  .build()));
    }
  }

  private void readFeed(String user) {
    ByteString body =
        ask(
            ListEventsRequest.newBuilder()
                .setUser(user)
                .setAfter(cursors.getOrDefault(user, ""))
                .setLimit(1 + random.nextInt(9))
                .build());
    cursors.put(user, TypedCalls.parse(EventPage.parser(), body).getCursor());
  }

  /** Empty if the query is rejected. */
  private ByteString ask(Message request) {
    MachineCall call = MachineCalls.of(request);
    CallReply reply = query(CallRules.STANDARD.query(call.getType()), call);
    answer(
        invoke(new Call.Query(call, Consistency.STRICT)),
        new Answer.OfQuery(
            QueryReply.newBuilder()
                .setCode(reply.reason().isEmpty() ? ResultCode.OK : ResultCode.RULE_FAILED)
                .setLogIndex(index)
                .setLogTimeMillis(nowMillis)
                .setBody(reply.bytes())
                .build()));
    return reply.bytes();
  }

  private <Q extends Message> CallReply query(DeclaredCall<Q> declared, MachineCall call) {
    return (CallReply) declared.answer(declared.parse(call.getBody()), this).body();
  }

  /** A record's place serves as its time and as its operation's id. */
  private int invoke(Call call) {
    int operation = records.size();
    records.add(new HistoryRecord.Invoked(operation, operation, "client", "client", call));
    return operation;
  }

  private void answer(int operation, Answer answer) {
    records.add(new HistoryRecord.Returned(records.size(), operation, operation, answer));
  }

  private String dump() {
    StringBuilder text = new StringBuilder("<log>\n");
    TradingXml xml = new TradingXml(new AuditXml(text));
    AuditReader.everyone(
        state,
        1,
        index,
        block -> {
          AuditBlocks.decode(block).forEach(xml::write);
          return true;
        });
    return text.append("</log>\n").toString();
  }

  @Override
  public StateReader state() {
    return state;
  }

  @Override
  public boolean isLinearizable() {
    return true;
  }

  @Override
  public boolean mayRead(String user) {
    return true;
  }

  @Override
  public AuditSource audit(String user) {
    return this;
  }

  @Override
  public long visibleFromMillis() {
    return 0;
  }

  @Override
  public long firstVisibleIndex() {
    return 0;
  }

  @Override
  public Optional<Obstacle> blocks(
      long fromIndex, LongConsumer progress, Predicate<AuditBlock> visitor) {
    AuditReader.everyone(state, fromIndex, index, visitor);
    return Optional.empty();
  }
}
