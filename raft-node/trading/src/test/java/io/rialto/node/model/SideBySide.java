package io.rialto.node.model;

import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.chassis.AuditReader;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.InMemoryState;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Operation.ByUser;
import io.rialto.node.machine.chassis.Operation.OpenSession;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.AcceptedQuote;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.AuditBlocks;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.Figures;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.PriceReader;
import io.rialto.node.machine.trading.Queries;
import io.rialto.node.machine.trading.Summary;
import io.rialto.node.machine.trading.Trading;
import io.rialto.proto.calls.AccountActivity;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.ActionPage;
import io.rialto.proto.calls.ActivityPage;
import io.rialto.proto.calls.GetPortfolioRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.GetRulesRequest;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.HaltPage;
import io.rialto.proto.calls.ListActionsRequest;
import io.rialto.proto.calls.ListActivityRequest;
import io.rialto.proto.calls.ListHaltsRequest;
import io.rialto.proto.calls.ListTransfersRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Portfolio;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.calls.TransferPage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The machine and the model, fed with the same entries, and a second machine that starts anew from
 * its rows every few entries. Each difference is an {@link AssertionError} that shows both answers.
 */
public final class SideBySide {

  /** The second machine starts anew after this many entries. */
  private static final int RESTART_INTERVAL = 3;

  private final Trading trading;
  private final InMemoryState rows = new InMemoryState();
  private final InMemoryState secondRows = new InMemoryState();
  private final Chassis machine;
  private Chassis second;
  private final NaiveModel model;
  private final AuditReplay auditReplay = new AuditReplay();
  private final Map<String, Integer> eventsByUser = new TreeMap<>();
  private final Set<Long> sessions = new HashSet<>();
  private final List<FeedConsumer> consumers = new ArrayList<>();
  private long applied;
  private List<AuditEvent> lastEvents = List.of();

  public SideBySide(MachineLimits limits) {
    this(new Trading(limits));
  }

  SideBySide(Trading trading) {
    this.trading = trading;
    machine = new Chassis(rows, trading);
    second = new Chassis(secondRows, trading);
    model = new NaiveModel(trading.limits());
  }

  Set<String> users() {
    return model.users();
  }

  Chassis machine() {
    return machine;
  }

  /** The account by the machine's rows, or null. */
  Summary summary(String user) {
    return AccountReader.summary(rows, user);
  }

  /** Applies the entry everywhere and compares what it gave. Summaries are compared apart. */
  public EntryResult apply(Entry entry) {
    EntryResult actual = machine.apply(entry, true);
    model.closings().deleted = number -> ClosingsSideBySide.deleted(actual.changes(), number);
    NaiveModel.Expected expected =
        model.apply(entry, position -> actual.results().get(position - 1).reply().session());
    rows.write(actual.changes());
    if (applied++ % RESTART_INTERVAL == 0) {
      second = new Chassis(secondRows, trading);
    }
    EntryResult again = second.apply(entry, false);
    secondRows.write(again.changes());
    check("index", entry.index(), actual.index());
    check("term", entry.term(), actual.term());
    check("log time", expected.logTimeMillis(), actual.logTimeMillis());
    checkResults(entry, expected.results(), actual.results());
    check("accepted quotes", expected.acceptedQuotes(), AcceptedQuote.in(actual));
    check("whether more is due", expected.moreIsDue(), actual.moreIsDue());
    checkEvents(entry.index(), expected.events());
    check("armed symbols", model.armedSymbols(), Trading.armedSymbols(machine));
    check("fetches for a closing", model.closings().fetches(), PriceReader.closingFetches(machine));
    checkSecond(actual, again);
    if (Feature.EVENT_FEED.isIn(actual.rowForm())) {
      checkFeed(actual);
    }
    return actual;
  }

  /** A consumer begins after every entry, in the middle of a round too. */
  private void checkFeed(EntryResult result) {
    FeedConsumer latest = FeedConsumer.beginningAt(rows);
    if (!result.moreIsDue()) {
      consumers.forEach(
          each ->
              check(
                  "balances by the events after " + each.cursor(),
                  latest.balances(),
                  each.caughtUp(rows)));
      consumers.clear();
    }
    consumers.add(latest);
  }

  /** The user's orders, after comparing them with the model's. */
  List<Order> orders(String user) {
    if (!model.users().contains(user)) {
      return List.of();
    }
    List<Order> expected = model.orders(user);
    for (String status : List.of("", "open", "filled")) {
      check(
          status + " orders of " + user,
          expected.stream().filter(order -> order.getStatus().startsWith(status)).toList(),
          new Queries(rows).orders(user, status));
    }
    return expected;
  }

  /** The user's transfers, after comparing them with the model's. */
  List<Transfer> transfers(String user) {
    List<Transfer> expected = model.transfers(user);
    if (!expected.isEmpty()) {
      ListTransfersRequest all =
          ListTransfersRequest.newBuilder().setUser(user).setLimit(1_000).build();
      check(
          "transfers of " + user,
          expected,
          new Queries(rows).ask(all, TransferPage.parser()).getTransfersList());
    }
    return expected;
  }

  /** The machine's audit events of the last entry. */
  List<AuditEvent> lastEvents() {
    return lastEvents;
  }

  ClosingsSideBySide closings() {
    return new ClosingsSideBySide(model.closings(), model::resets, new Queries(rows));
  }

  /** What the last entry and the reads after it have met, by name. */
  Set<String> met() {
    return model.met();
  }

  Rules rules() {
    return new Queries(rows).ask(GetRulesRequest.getDefaultInstance(), Rules.parser());
  }

  /** After comparing them with the model's, as in the next two. */
  List<Halt> halts() {
    check(
        "halts",
        model.halts(),
        new Queries(rows)
            .ask(ListHaltsRequest.newBuilder().setLimit(1_000).build(), HaltPage.parser())
            .getHaltsList());
    return model.halts();
  }

  List<Action> actions() {
    List<Action> expected = model.actions();
    check(
        "actions",
        expected,
        new Queries(rows)
            .ask(ListActionsRequest.newBuilder().setLimit(1_000).build(), ActionPage.parser())
            .getActionsList());
    return expected;
  }

  /** A fill that is still due has no log time yet, so those are compared only if none is. */
  List<AccountActivity> activity() {
    UnaryOperator<AccountActivity> comparable =
        each -> model.isMoreDue() ? each.toBuilder().clearLastTradeMillis().build() : each;
    List<AccountActivity> expected = model.activity().stream().map(comparable).toList();
    ActivityPage page =
        new Queries(rows)
            .ask(ListActivityRequest.newBuilder().setLimit(1_000).build(), ActivityPage.parser());
    check("activity", expected, page.getAccountsList().stream().map(comparable).toList());
    return expected;
  }

  /** Compares the ranking too. */
  List<Portfolio> portfolios() {
    Queries queries = new Queries(rows);
    List<Portfolio> expected = model.portfolios();
    for (Portfolio each : expected) {
      Portfolio actual =
          queries.ask(
              GetPortfolioRequest.newBuilder().setUser(each.getUser()).build(), Portfolio.parser());
      long available = model.summary(each.getUser()).availableCents();
      check(
          "portfolio",
          each.toBuilder().setAvailableCents(available).build(),
          actual.toBuilder().clearPriceSource().build());
    }
    RankingPage ranking = queries.ask(GetRankingRequest.getDefaultInstance(), RankingPage.parser());
    check("ranking", model.ranking(expected), NaiveRanking.modelled(ranking));
    ranking
        .getWarningsList()
        .forEach(
            warning ->
                model
                    .met()
                    .add(
                        warning.getMarketClosed()
                            ? "market closed"
                            : "warning " + warning.getReason()));
    return expected;
  }

  private void checkResults(Entry entry, List<Result> expected, List<Result> actual) {
    check("number of results", expected.size(), actual.size());
    for (int i = 0; i < expected.size(); i++) {
      Operation operation = entry.operations().get(i);
      boolean opens =
          operation instanceof OpenSession
              || (operation instanceof ByUser by && by.operation() instanceof OpenSession);
      if (opens && actual.get(i).reply().outcome() == Outcome.OK) {
        long session = actual.get(i).reply().session();
        if (session <= 0 || !sessions.add(session)) {
          throw new AssertionError("the session id " + session + " is 0 or given twice");
        }
      }
      Result modelled = normal(expected.get(i));
      Result computed = normal(actual.get(i));
      // Printing every operation would take longer than applying it.
      if (!modelled.equals(computed)) {
        check("result of " + operation, modelled, computed);
      }
    }
  }

  /**
   * A result without what the trading rules leave open: the words of messages, session ids, figures
   * of rejections.
   */
  private static Result normal(Result result) {
    Reply reply = result.reply();
    String message = reply.message().isEmpty() ? "" : NaiveAudit.SOME_MESSAGE;
    boolean done = reply.outcome() == Outcome.OK;
    boolean executed = !leavesNoTrace(reply.outcome());
    boolean lacking =
        reply.outcome() == Outcome.INSUFFICIENT_FUNDS
            || reply.outcome() == Outcome.INSUFFICIENT_SHARES;
    return new Result(
        new Reply(
            reply.outcome(),
            message,
            reply.index(),
            reply.term(),
            reply.logTimeMillis(),
            executed ? reply.number() : 0,
            reply.body() instanceof CallReply call
                ? call
                : new Figures(
                        done ? Figures.in(reply).symbol() : "",
                        done ? Figures.in(reply).priceCents() : 0,
                        done ? Figures.in(reply).shares() : 0,
                        done ? Figures.in(reply).amountCents() : 0,
                        done ? Figures.in(reply).expiresAtMillis() : 0,
                        done ? Figures.in(reply).quoteTimeMillis() : 0,
                        done ? Figures.in(reply).cryptokey() : "",
                        lacking ? Figures.in(reply).needed() : 0,
                        lacking ? Figures.in(reply).available() : 0)
                    .orNone(),
            0),
        result.duplicate(),
        Summary.in(result));
  }

  /** Answers that sessions give without any command being executed. */
  private static boolean leavesNoTrace(Outcome outcome) {
    return switch (outcome) {
      case UNKNOWN_SESSION,
          SEQUENCE_REUSED,
          SEQUENCE_FORGOTTEN,
          CANCELLED,
          SESSION_LIMIT,
          OVERLOADED,
          PREDECESSOR_MISSING,
          UNKNOWN_OUTCOME,
          NOT_LOGGED_IN,
          USER_EXISTS,
          LAST_ADMINISTRATOR ->
          true;
      case OK,
          PERMISSION_DENIED,
          INSUFFICIENT_FUNDS,
          INSUFFICIENT_SHARES,
          LESS_THAN_ONE_SHARE,
          BALANCE_LIMIT,
          SHARES_LIMIT,
          NO_PENDING_BUY,
          NO_PENDING_SELL,
          NO_BUY_AMOUNT,
          NO_SELL_AMOUNT,
          UNKNOWN_USER,
          RULE_FAILED,
          NO_VALID_QUOTE ->
          false;
    };
  }

  private void checkEvents(long index, List<AuditEvent> expected) {
    byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    byte[] block = rows.get(Table.AUDIT, key);
    List<AuditEvent> actual = new ArrayList<>();
    for (AuditEvent event :
        block == null ? List.<AuditEvent>of() : AuditBlocks.decode(AuditBlock.open(block))) {
      auditReplay.see(event);
      actual.add(normal(event));
    }
    check("audit events", expected, actual);
    lastEvents = actual;
    if (block != null && expected.isEmpty()) {
      throw new AssertionError("an entry without audit events has a block of them");
    }
    for (AuditEvent event : expected) {
      eventsByUser.merge(event.user(), 1, Integer::sum);
    }
  }

  /** At the end: each user's own log holds what everyone's holds of that user. */
  private void checkEventsByUser() {
    eventsByUser.remove("");
    eventsByUser.forEach(
        (user, expected) -> {
          int[] found = {0};
          AuditReader.ofUser(
              rows,
              user,
              Long.MAX_VALUE - 1,
              block -> {
                List<AuditEvent> events = AuditBlocks.decode(block);
                found[0] += (int) events.stream().filter(e -> e.user().equals(user)).count();
                return true;
              });
          check("events in the log of " + user, expected, found[0]);
        });
  }

  private static AuditEvent normal(AuditEvent event) {
    return event instanceof AuditEvent.ErrorEvent error && !error.errorMessage().isEmpty()
        ? new AuditEvent.ErrorEvent(
            error.timestampMillis(),
            error.server(),
            error.transactionNumber(),
            error.command(),
            error.user(),
            error.symbol(),
            error.filename(),
            error.fundsCents(),
            NaiveAudit.SOME_MESSAGE)
        : event;
  }

  private void checkSecond(EntryResult actual, EntryResult again) {
    check("whether more is due after starting anew", actual.moreIsDue(), again.moreIsDue());
    if (!Arrays.equals(actual.hash(), again.hash())) {
      throw new AssertionError(
          "a machine that started anew has another hash; only one of the two has written "
              + writtenByOne(actual, again));
    }
  }

  private static Set<String> writtenByOne(EntryResult one, EntryResult other) {
    Set<String> written = new TreeSet<>();
    for (EntryResult result : List.of(one, other)) {
      result
          .changes()
          .forEach(
              (table, key, value) -> {
                String row =
                    table
                        + " "
                        + HexFormat.of().formatHex(key)
                        + " "
                        + (value == null ? "deleted" : HexFormat.of().formatHex(value));
                if (!written.remove(row)) {
                  written.add(row);
                }
              });
    }
    return written;
  }

  /** Compares every user's account and own log, and that there are no more of them. */
  public void checkAccounts() {
    checkEventsByUser();
    checkSummaries();
  }

  /** Compares every account, without reading the whole audit log for each. */
  void checkSummaries() {
    List<String> actual = new ArrayList<>();
    AccountReader.users(rows, actual::add);
    check("users", new ArrayList<>(model.users()), actual);
    checkAccounts(new TreeSet<>(model.users()));
    check("nobody's account", null, summary("nobody"));
    check("nobody's available cash", -1L, AccountReader.availableCents(rows, "nobody", 0));
  }

  /** Compares these users' accounts, each with its audit log too. */
  void checkAccounts(Collection<String> users) {
    for (String user : users) {
      Summary expected = model.summary(user);
      check("account of " + user, expected, summary(user));
      if (expected != null) {
        long available = AccountReader.availableCents(rows, user, 0);
        check("available cash of " + user, expected.availableCents(), available);
        long audited = settled(List.of(user)).cashCents(user);
        check("cash of " + user + " by its audit log", expected.cashCents(), audited);
      }
    }
  }

  /** The audit log with what is due of these users, which their accounts show as settled. */
  private AuditReplay settled(Collection<String> users) {
    AuditReplay settled = auditReplay.copy();
    users.forEach(user -> model.due(user).forEach(settled::see));
    return settled;
  }

  /**
   * P5: cash + reserved + paid for shares = added + proceeds, by the machine's own summaries and
   * audit log.
   */
  public void checkConservation() {
    long[] money = new long[1];
    AccountReader.users(
        rows,
        user -> {
          Summary summary = summary(user);
          money[0] += summary.cashCents() + summary.reservedCents();
          return true;
        });
    check("everyone's money", settled(model.users()).moneyCents(), money[0]);
    check("everyone's money in the model", model.moneyCents(), money[0]);
  }

  /** The rows of the machine that ran through and of the one that started anew are the same. */
  void checkRows() {
    check("first table that differs after starting anew", null, rows.differenceTo(secondRows));
  }

  static void check(String what, Object expected, Object actual) {
    if (!Objects.equals(expected, actual)) {
      throw new AssertionError(
          what + "\n  by the model:   " + expected + "\n  by the machine: " + actual);
    }
  }
}
