package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Retention;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.machine.trading.Queries;
import io.rialto.node.machine.trading.Quote;
import io.rialto.node.machine.trading.SymbolSetting;
import io.rialto.node.machine.trading.Terms;
import io.rialto.proto.calls.AccountActivity;
import io.rialto.proto.calls.ActivityPage;
import io.rialto.proto.calls.GetRulesRequest;
import io.rialto.proto.calls.GetSplitWarningRequest;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.HaltPage;
import io.rialto.proto.calls.ListActivityRequest;
import io.rialto.proto.calls.ListHaltsRequest;
import io.rialto.proto.calls.ListTransfersRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.ResetAccountRequest;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.SplitSymbolRequest;
import io.rialto.proto.calls.SplitWarning;
import io.rialto.proto.calls.TakeBackDepositRequest;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.calls.TransferPage;
import io.rialto.proto.calls.TransferReply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A cluster that trades in storage format 9, is upgraded, and uses what format 10 adds to its rows.
 * A retention period excludes an archive, so this script cannot follow {@link FeatureScript}. The
 * assertions also run against frozen fixtures, so the values here must not change.
 */
final class Format10Script {
  /** Her account is from format 9. */
  private static final String OLD = "olga";

  private static final String NEW = "nina";

  /** Her account is from format 9, and is reset in format 10. */
  private static final String RESET = "rita";

  /** Enough for several blocks of receipts, and for a row of their index. */
  private static final int SMALL_DEPOSITS = 70;

  private static final long STEP_MILLIS = ChassisLimits.STEADY_STEP_MILLIS_MAX;

  /** Applies the next entry, and gives it its index and term. */
  @FunctionalInterface
  interface Entries {
    EntryResult append(Entry entry) throws Exception;
  }

  private final Entries entries;
  private final FeatureScript.Log log;
  private final List<Operation> takeBacks = new ArrayList<>();
  private long nowMillis = 1_700_000_000_000L;

  Format10Script(Entries entries) {
    this.entries = entries;
    log =
        (stamp, facts, operations) ->
            entries.append(new Entry(0, 0, "n1", stamp, facts, operations));
  }

  /** Begins a log. */
  EntryResult beforeSnapshot() throws Exception {
    begin(new ClusterLife(1, ClusterLife.FIRST_SESSION_MIN, false), 9);
    tradeInFormat9();
    begin(null, 10);
    new RosterScript(log, nowMillis).beforeSnapshot();
    accept(new Operation.SetRetention(ChassisLimits.RETENTION_MILLIS_MIN));
    pass(ChassisLimits.RETENTION_MILLIS_MIN + 2 * STEP_MILLIS);
    return tradeInFormat10();
  }

  private void begin(ClusterLife life, int format) throws Exception {
    entries.append(new Entry(0, 0, life, format, null, "n1", nowMillis, List.of(), List.of()));
  }

  private void tradeInFormat9() throws Exception {
    log.append(nowMillis, List.of(new SymbolSetting.SwitchToExchange()), List.of());
    accept(
        rules(
            SetRulesRequest.newBuilder().setStartingCashCents(10_000_00).setHaltOnMovePercent(15)));
    keepForTakeBack(OLD, accept(deposit(OLD, "old", 500_00), deposit(RESET, "lost", 1_00)));
    quote("ABC", 100_00);
    quote("BRK.B", 50_00);
    accept(
        order(OLD, "bought", "buy", "ABC", 10, 0),
        order(OLD, "dip", "buy", "ABC", 5, 95_00),
        order(OLD, "bid", "buy", "ABC", 2, 10_00),
        order(OLD, "held", "buy", "BRK-B", 1, 0),
        order(RESET, "bought", "buy", "ABC", 1, 0));
  }

  private EntryResult tradeInFormat10() throws Exception {
    accept(
        rules(
            SetRulesRequest.newBuilder()
                .setPositionLimitPercent(20)
                .setContestName("Example Cup")));
    keepForTakeBack(NEW, accept(deposit(NEW, "new", 700_00)));
    accept(
        IntStream.range(0, SMALL_DEPOSITS)
            .mapToObj(count -> deposit(OLD, "small" + count, 1))
            .toArray(Operation[]::new));
    quote("ABC", 100_00);
    quote("FREE", 66_00);
    quote("WISH", 10_00);
    accept(
        order(OLD, "more", "buy", "ABC", 1, 0),
        call(RESET, ResetAccountRequest.newBuilder().setClientId("reset").build()),
        order(NEW, "wish", "buy", "WISH", 1, 1_00));
    assertOverLimit(log, nowMillis, "over");
    // Nobody holds the first two, but the second has an order.
    quote("FREE", 33_00);
    quote("WISH", 5_00);
    quote("BRK.B", 25_00);
    return accept(order(NEW, "free", "buy", "FREE", 3, 0));
  }

  /** Changes those rows, so that replaying the log has to decode them. */
  EntryResult afterSnapshot() throws Exception {
    EntryResult first = accept(takeBacks.toArray(Operation[]::new));
    new RosterScript(log, nowMillis).afterSnapshot();
    quote("ABC", 90_00);
    accept(
        order(NEW, "sold", "sell", "FREE", 1, 0),
        order(RESET, "again", "buy", "ABC", 1, 0),
        new Operation.SetRetention(2 * ChassisLimits.RETENTION_MILLIS_MIN));
    return first;
  }

  /** Uses the rows up: splits a stock with a warning, and lets receipts of both layouts expire. */
  void end() throws Exception {
    accept(
        call(
            NEW,
            SplitSymbolRequest.newBuilder()
                .setClientId("split")
                .setSymbol("FREE")
                .setNewShares(2)
                .setOldShares(1)
                .build()),
        rules(
            SetRulesRequest.newBuilder()
                .setClientIdRetentionMillis(MachineLimits.RETENTION_MILLIS_MIN)));
    pass(MachineLimits.RETENTION_MILLIS_MIN + STEP_MILLIS);
    accept(deposit(OLD, "old", 1), new Operation.SetRetention(0));
  }

  /**
   * A log of its own, with more receipts than one entry deletes, and more names in its audit log
   * than one entry reads for a new retention period.
   */
  void leaveBacklogs() throws Exception {
    begin(new ClusterLife(1, ClusterLife.FIRST_SESSION_MIN, false), 9);
    accept(
        rules(
            SetRulesRequest.newBuilder()
                .setClientIdRetentionMillis(MachineLimits.RETENTION_MILLIS_MIN)));
    List<String> users = IntStream.range(0, 100).mapToObj(count -> "u" + count).toList();
    for (int sent = 0; sent < ChassisLimits.KNOWN_USERS_PER_ENTRY_MAX; sent += users.size()) {
      if (sent == users.size()) {
        begin(null, 10);
      }
      String id = "d" + sent;
      boolean needsReceipts = sent < MachineLimits.RECEIPTS_DELETED_MAX + users.size();
      accept(
          users.stream()
              .map(user -> needsReceipts ? deposit(user, id, 1) : add(user))
              .toArray(Operation[]::new));
    }
    accept(new Operation.SetRetention(ChassisLimits.RETENTION_MILLIS_MIN));
    pass(MachineLimits.RETENTION_MILLIS_MIN + 2 * STEP_MILLIS);
  }

  /** The script has run up to {@link #afterSnapshot}, and its rows decode to what was written. */
  static void assertStored(StateView view) {
    RosterScript.assertStored(view);
    assertReceipts(view);
    Queries queries = new Queries(view);
    assertThat(queries.ask(GetRulesRequest.getDefaultInstance(), Rules.parser()))
        .extracting(Rules::getPositionLimitPercent, Rules::getContestName)
        .containsExactly(20, "Example Cup");
    assertThat(
            queries
                .ask(ListActivityRequest.getDefaultInstance(), ActivityPage.parser())
                .getAccountsList())
        .extracting(
            AccountActivity::getUser,
            each -> each.hasTrades() ? each.getTrades() : null,
            each -> each.getResetMillis() > 0)
        .contains(tuple(OLD, null, false), tuple(NEW, 2L, false), tuple(RESET, 1L, true));
    assertThat(queries.ask(ListHaltsRequest.getDefaultInstance(), HaltPage.parser()).getHaltsList())
        .extracting(Halt::getSymbol)
        .containsExactly("BRK.B", "WISH");
    GetSplitWarningRequest free = GetSplitWarningRequest.newBuilder().setSymbol("FREE").build();
    assertThat(queries.ask(free, SplitWarning.parser()).getBoughtAfterMove().getFromPriceCents())
        .isEqualTo(66_00);
    assertThat(ArchiveState.in(view).deletedUpTo()).isPositive();
    assertThat(Retention.in(view).deletedBy().periodMillis()).isEqualTo(60_000);
    assertThat(Retention.in(view).setting().periodMillis()).isEqualTo(120_000);
  }

  private static void assertReceipts(StateView view) {
    assertThat(new Queries(view).orders(OLD, ""))
        .extracting(order -> order.getClientId() + " " + order.getStatus())
        .containsExactly(
            "over rejected",
            "more filled",
            "held filled",
            "bid open",
            "dip filled",
            "bought filled");
    List<Transfer> transfers = transfers(view, OLD, "");
    assertThat(transfers).hasSize(SMALL_DEPOSITS + 1);
    assertThat(transfers)
        .filteredOn(Transfer::getTakenBack)
        .extracting(Transfer::getClientId)
        .containsExactly("old");
    assertThat(transfers(view, NEW, "")).extracting(Transfer::getTakenBack).containsExactly(true);
    // A page that begins at the id of an order finds its first transfer through the index.
    Order held = new Queries(view).orders(OLD, "").get(2);
    assertThat(transfers(view, OLD, held.getId())).containsExactly(transfers.get(SMALL_DEPOSITS));
    // $10,000.70, less 11 shares at $100, five at $90, one at $50, and a reserve of $20.
    assertThat(AccountReader.summary(view, OLD).cashCents()).isEqualTo(8_380_70);
  }

  private static List<Transfer> transfers(StateView view, String user, String after) {
    ListTransfersRequest request =
        ListTransfersRequest.newBuilder().setUser(user).setAfter(after).build();
    return new Queries(view).ask(request, TransferPage.parser()).getTransfersList();
  }

  /** Client ids of both layouts are still taken, the limit holds, and the roster works. */
  static void assertGoesOn(InProcessCluster node, long nowMillis) throws Exception {
    assertThat(
            node.submit(nowMillis, deposit(OLD, "old", 500_00), deposit(OLD, "small3", 1))
                .results())
        .allMatch(result -> ((CallReply) result.reply().body()).isRepeat());
    assertOverLimit(FeatureScript.Log.of(node), nowMillis, "still over");
    new RosterScript(FeatureScript.Log.of(node), nowMillis).assertGoesOn();
  }

  /** Her holding and open orders leave about $400 of $2,000, for each way to buy. */
  private static void assertOverLimit(FeatureScript.Log log, long millis, String id)
      throws Exception {
    List<Operation> buys =
        List.of(
            order(OLD, id, "buy", "ABC", 6, 0),
            command(CommandKind.BUY, 600_00, Terms.NONE),
            command(CommandKind.SET_BUY_AMOUNT, 600_00, Terms.NONE),
            command(CommandKind.SET_BUY_AMOUNT, 0, new Terms(0, 10, 60_00)));
    assertThat(log.append(millis, List.of(), buys).results())
        .extracting(result -> ((CallReply) result.reply().body()).reason())
        .containsOnly("POSITION_LIMIT");
  }

  private void keepForTakeBack(String user, EntryResult deposited) throws Exception {
    CallReply reply = (CallReply) deposited.results().get(0).reply().body();
    String id = TransferReply.parseFrom(reply.bytes()).getTransfer().getId();
    takeBacks.add(call(user, TakeBackDepositRequest.newBuilder().setId(id).build()));
  }

  /** In steps that steady time follows. */
  private void pass(long millis) throws Exception {
    for (long end = nowMillis + millis; nowMillis < end; ) {
      nowMillis += STEP_MILLIS;
      accept();
    }
  }

  private EntryResult accept(Operation... operations) throws Exception {
    return RosterScript.accept(log, nowMillis, operations);
  }

  private void quote(String symbol, long cents) throws Exception {
    nowMillis++;
    Fact quote =
        new Quote(
            symbol,
            cents,
            OLD,
            0,
            0,
            nowMillis,
            nowMillis,
            "key",
            "proxy",
            "key-1",
            new byte[] {1});
    log.append(nowMillis, List.of(quote), List.of());
  }

  private static Operation rules(SetRulesRequest.Builder rules) {
    return call(OLD, rules.build());
  }

  private static Operation deposit(String user, String id, long cents) {
    return call(
        user,
        MakeTransferRequest.newBuilder()
            .setClientId(id)
            .setType("deposit")
            .setAmountCents(cents)
            .build());
  }

  /** A market order if there is no limit. */
  private static Operation order(
      String user, String id, String side, String symbol, long shares, long limitCents) {
    return call(
        user,
        PlaceOrderRequest.newBuilder()
            .setClientId(id)
            .setSymbol(symbol)
            .setSide(side)
            .setType(limitCents == 0 ? "market" : "limit")
            .setShares(shares)
            .setPriceCents(limitCents)
            .build());
  }

  private static Operation add(String user) {
    return new Operation.RequestCommand("", "", new Command(CommandKind.ADD, user, "", 1, "", 0));
  }

  private static Operation command(CommandKind kind, long cents, Terms terms) {
    return new Operation.RequestCommand("", "", new Command(kind, OLD, "ABC", cents, "", 0, terms));
  }

  private static Operation call(String user, Message request) {
    String type = request.getDescriptorForType().getFullName();
    return new Operation.RequestCommand("", "", new Call(user, 0, type, request.toByteString()));
  }
}
