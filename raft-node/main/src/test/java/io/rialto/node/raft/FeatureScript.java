package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.ArchiveNote;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.Keys;
import io.rialto.node.machine.chassis.KnownUsers;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Restore;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.chassis.Role;
import io.rialto.node.machine.chassis.Segment;
import io.rialto.node.machine.chassis.Segments;
import io.rialto.node.machine.chassis.Tier;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.Detail;
import io.rialto.node.machine.trading.Figures;
import io.rialto.node.machine.trading.MissingQuote;
import io.rialto.node.machine.trading.PriceHistory;
import io.rialto.node.machine.trading.Quote;
import io.rialto.node.machine.trading.Summary;
import io.rialto.node.machine.trading.SymbolSetting;
import io.rialto.node.machine.trading.Terms;
import io.rialto.node.machine.trading.WatchedQuote;
import java.util.ArrayList;
import java.util.List;

/**
 * What storage format 6 stores and random logs do not reach. The assertions also run against frozen
 * fixtures, so the values here must not change. Archived segments are catalog rows without objects.
 */
final class FeatureScript {
  private static final long DAY_MILLIS = 86_400_000;
  private static final long SOURCE_MILLIS = 1_699_999_000_000L;
  private static final String TRADER = "tessa";
  private static final String SYMBOL = "GOOGL";
  private static final String SECRET = "5e".repeat(32);
  private static final ArchiveState.Store STORE =
      new ArchiveState.Store("file:///nonexistent/fixture", "", "");
  private static final Operation UNKNOWN =
      request("unknown", CommandKind.QUOTE, "NOSUCH", 0, Terms.NONE);
  private static final Operation PENDING_BUY =
      order("pending", CommandKind.BUY, new Terms(0, 2, 0));

  /** Applies the next entry. */
  @FunctionalInterface
  interface Log {
    EntryResult append(long stampMillis, List<Fact> facts, List<Operation> operations)
        throws Exception;

    static Log of(InProcessCluster node) {
      return (stamp, facts, operations) ->
          node.submit(new Entry(0, 0, InProcessCluster.LONE_ID, stamp, facts, operations));
    }
  }

  private final Log log;
  private long nowMillis;

  FeatureScript(Log log, long nowMillis) {
    this.log = log;
    this.nowMillis = nowMillis;
  }

  /** Writes every kind of row. Authentication must be disabled. */
  EntryResult beforeSnapshot() throws Exception {
    // The entries before the script become old enough for the archive.
    nowMillis += 2 * DAY_MILLIS;
    archive();
    users();
    return trades();
  }

  /** Changes those rows, so that replaying the log has to decode them. */
  EntryResult afterSnapshot() throws Exception {
    return accept(
        order("sold", CommandKind.COMMIT_SELL, new Terms(7, 0, 0)),
        new Operation.SetTier(false, null, null, 20, null),
        confirm("n2", "second"));
  }

  private void archive() throws Exception {
    accept(request("", CommandKind.ADD, "", 1_000_000, Terms.NONE));
    accept(new Operation.SetArchive(STORE, DAY_MILLIS));
    long first = proposeNextDay("first", 1);
    accept(confirm("n1", "first"), confirm("n2", "first"), confirm("n3", "first"));
    proposeNextDay("second", first + 1);
    accept(
        confirm("n1", "second"),
        new ArchiveNote.Fault("n3", "disk full"),
        new ArchiveNote.RequestRestore(new Restore(TRADER, 1, first, 0, 0)),
        new ArchiveNote.RestoreProgress(new Restore(TRADER, 1, first, 0, 1)));
  }

  /** Returns the segment's last log index. */
  private long proposeNextDay(String name, long firstIndex) throws Exception {
    long lastMillis = nowMillis;
    nowMillis += DAY_MILLIS;
    long lastIndex = accept().index();
    Segment.Content content =
        new Segment.Content(
            firstIndex, lastIndex, lastMillis - 1, lastMillis, 1, "e1".repeat(32), "a2".repeat(32));
    accept(new ArchiveNote.Propose(new Segment(content, 0, name, 700, 30)));
    return lastIndex;
  }

  private void users() throws Exception {
    accept(
        new Operation.PutUser(TRADER, true, Role.TRADER, true, null),
        new Operation.SetPassword(TRADER, 1, "hash"),
        new Operation.LogIn(TRADER, 2, SECRET, DAY_MILLIS),
        new Operation.ByUser(TRADER, 2, new Operation.OpenSession()),
        new Operation.SetTier(false, DAY_MILLIS, 5, 10, 30),
        new Operation.SetTier(true, null, 500, null, null));
  }

  /** An order id is the position of its command among all commands of the user. */
  private EntryResult trades() throws Exception {
    log.append(nowMillis, List.of(new SymbolSetting.SwitchToExchange(), quote(10_000)), List.of());
    accept(
        order("buy", CommandKind.BUY, new Terms(0, 10, 0)),
        order("bought", CommandKind.COMMIT_BUY, new Terms(2, 0, 0)),
        order("fills", CommandKind.SET_BUY_AMOUNT, new Terms(0, 10, 9_000)));
    nowMillis += 60_000;
    log.append(
        nowMillis,
        List.of(quote(8_000), new MissingQuote("NOSUCH", Detail.UNKNOWN_SYMBOL)),
        List.of(UNKNOWN));
    return accept(
        PENDING_BUY,
        order("sell", CommandKind.SELL, new Terms(0, 4, 0)),
        order("newer", CommandKind.SELL, new Terms(0, 1, 0)),
        request("bid", CommandKind.SET_BUY_AMOUNT, "BRK.B", 0, new Terms(0, 3, 7_000)),
        order("ask", CommandKind.SET_SELL_AMOUNT, new Terms(0, 5, 12_000)));
  }

  /** Both parts of the script took effect, and their rows decode to what was written. */
  static void assertStored(StateView view) {
    assertTrades(view);
    assertUsers(view);
    assertArchive(view);
  }

  private static void assertTrades(StateView view) {
    assertThat(view.get(Table.META, Keys.SYMBOLS)).isNotNull();
    assertThat(PriceHistory.of(view, SYMBOL))
        .extracting(WatchedQuote::priceCents, WatchedQuote::sourceTimeMillis)
        .containsExactly(tuple(10_000L, SOURCE_MILLIS), tuple(8_000L, SOURCE_MILLIS));
    Summary account = AccountReader.summary(view, TRADER);
    // Of 20 shares at an average of $90, 4 are sold, 5 reserved and 1 held.
    assertThat(account.holdings())
        .containsExactly(new Summary.HoldingLine(SYMBOL, 11, 10, 5, 144_000));
    assertThat(account.pendingBuys()).extracting(Summary.PendingLine::order).containsExactly(6L);
    assertThat(account.pendingSells()).extracting(Summary.PendingLine::order).containsExactly(8L);
    assertThat(account.buyTriggers())
        .containsExactly(new Summary.StandingLine("BRK.B", 21_000, 7_000, 3));
    assertThat(account.sellTriggers())
        .containsExactly(new Summary.StandingLine(SYMBOL, 60_000, 12_000, 5));
  }

  private static void assertUsers(StateView view) {
    assertThat(AccessReader.user(view, TRADER).isPremium()).isTrue();
    assertThat(AccessReader.loggedIn(view, TRADER, SECRET, view.applied().logTimeMillis()))
        .isNotNull();
    assertThat(Tier.in(view, false)).isEqualTo(new Tier(DAY_MILLIS, 5, 20, 30));
    assertThat(Tier.in(view, true)).isEqualTo(new Tier(0, 500, 0, 0));
    List<String> details = new ArrayList<>();
    AccessReader.events(view, 0, event -> details.add(event.detail()));
    assertThat(details).contains("added, role trader, premium");
  }

  private static void assertArchive(StateView view) {
    ArchiveState archive = ArchiveState.in(view);
    assertThat(archive.stores()).containsExactly(STORE);
    assertThat(archive.takesSegments()).isTrue();
    assertThat(archive.storedBytes()).isEqualTo(730);
    assertThat(Segments.endingAt(view, archive.watermark()).name()).isEqualTo("first");
    assertThat(archive.pending().name()).isEqualTo("second");
    assertThat(archive.confirmed()).containsExactly("n1", "n2");
    assertThat(archive.faults()).containsEntry("n3", "disk full");
    assertThat(KnownUsers.has(view, TRADER, archive.watermark())).isTrue();
    assertThat(Restore.of(view, TRADER))
        .isEqualTo(new Restore(TRADER, 1, archive.watermark(), 0, 1));
  }

  /** Retries get the stored replies, with the fields that format 6 added. */
  static void assertRetriesAnswered(InProcessCluster node, long nowMillis) throws Exception {
    List<Result> results = node.submit(nowMillis, UNKNOWN, PENDING_BUY).results();
    assertThat(results).allMatch(Result::duplicate);
    assertThat(Figures.in(results.get(0).reply()).detail()).isEqualTo(Detail.UNKNOWN_SYMBOL);
    Figures buy = Figures.in(results.get(1).reply());
    assertThat(buy.order()).isEqualTo(6);
    assertThat(buy.sourceTimeMillis()).isEqualTo(SOURCE_MILLIS);
  }

  private EntryResult accept(Operation... operations) throws Exception {
    EntryResult applied = log.append(nowMillis, List.of(), List.of(operations));
    assertThat(applied.results()).allMatch(result -> result.reply().outcome() == Outcome.OK);
    return applied;
  }

  private Quote quote(long priceCents) {
    return new Quote(
        SYMBOL,
        priceCents,
        TRADER,
        0,
        0,
        nowMillis,
        SOURCE_MILLIS,
        "key",
        "proxy",
        "key-1",
        new byte[] {1});
  }

  private static Operation confirm(String node, String segment) {
    return new ArchiveNote.Confirm(node, 0, segment, List.of("n1", "n2", "n3"));
  }

  private static Operation order(String id, CommandKind kind, Terms terms) {
    return request(id, kind, terms.order() == 0 ? SYMBOL : "", 0, terms);
  }

  private static Operation request(
      String id, CommandKind kind, String symbol, long amountCents, Terms terms) {
    return new Operation.RequestCommand(
        id, "", new Command(kind, TRADER, symbol, amountCents, "", 0, terms));
  }
}
