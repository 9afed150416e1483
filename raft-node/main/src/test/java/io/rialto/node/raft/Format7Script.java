package io.rialto.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.Message;
import io.rialto.node.machine.chassis.AccessReader;
import io.rialto.node.machine.chassis.ApiKey;
import io.rialto.node.machine.chassis.ArchiveHoldings;
import io.rialto.node.machine.chassis.ArchiveNote;
import io.rialto.node.machine.chassis.ArchiveState;
import io.rialto.node.machine.chassis.ChassisLimits;
import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.Invitation;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.chassis.LogIn;
import io.rialto.node.machine.chassis.LogRanges;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.Quote;
import io.rialto.node.machine.trading.Summary;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.calls.ResumeSymbolRequest;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.calls.SplitSymbolRequest;
import io.rialto.proto.calls.TransferReply;
import java.util.List;

/**
 * What storage format 7 adds to {@link FeatureScript}, after whose first part it runs. The
 * assertions also run against frozen fixtures, so the values here must not change.
 */
final class Format7Script {
  private static final long DAY_MILLIS = 86_400_000;
  private static final String TRADER = "gina";
  private static final String SYMBOL = "NVDA";
  private static final String OPEN_INVITATION = "a7".repeat(32);
  private static final String REVOKED_INVITATION = "b7".repeat(32);
  private static final LogRanges.Range WHOLE_LOG = new LogRanges.Range(1, Long.MAX_VALUE);
  private static final ArchiveHoldings.Move MOVE = new ArchiveHoldings.Move(0, 1, 0);
  private static final Operation DEPOSIT =
      call(
          MakeTransferRequest.newBuilder()
              .setClientId("deposit")
              .setType("deposit")
              .setAmountCents(500_000)
              .setMemo("première")
              .build());
  private static final Operation BUY = order("buy", "buy", "market", 10, 0);
  private static final Operation BID = order("bid", "buy", "limit", 3, 4_000);
  private static final Operation STOP = order("stop", "sell", "stop", 5, 3_000);

  private final FeatureScript.Log log;
  private final long nowMillis;

  Format7Script(FeatureScript.Log log, long nowMillis) {
    this.log = log;
    this.nowMillis = nowMillis;
  }

  /**
   * Lets the request ids and pending orders of earlier entries expire, which makes room for both
   * scripts, and then rewinds log time. Returns the new log time.
   */
  static long prepare(FeatureScript.Log log) throws Exception {
    long now = log.append(0, List.of(), List.of()).logTimeMillis();
    long end = now + ChassisLimits.REQUEST_LIFE_MILLIS;
    while (now <= end) {
      now += ChassisLimits.STEADY_STEP_MILLIS_MAX;
      log.append(now, List.of(), List.of());
    }
    return log.append(now - 1, List.of(new LogClock.RewindRequest()), List.of()).logTimeMillis();
  }

  EntryResult beforeSnapshot() throws Exception {
    accept(
        new Operation.CreateInvitation(OPEN_INVITATION, 3, DAY_MILLIS),
        new Operation.CreateInvitation(REVOKED_INVITATION, 1, DAY_MILLIS),
        new Operation.AcceptInvitation(OPEN_INVITATION, TRADER, "hash"),
        createKey("bot", "c7"),
        createKey("old", "d7"),
        new ArchiveNote.Finding(0, WHOLE_LOG, false),
        new ArchiveNote.MoveProgress(MOVE),
        call(SetRulesRequest.newBuilder().setRanking("everyone").build()));
    log.append(nowMillis, List.of(quote()), List.of());
    return accept(
        DEPOSIT,
        BUY,
        call(HaltSymbolRequest.newBuilder().setSymbol("HALT").build()),
        call(HaltSymbolRequest.newBuilder().setSymbol("BACK").build()),
        BID,
        STOP);
  }

  /** Changes those rows, so that replaying the log has to decode them. */
  void afterSnapshot() throws Exception {
    accept(
        new Operation.RevokeInvitation(REVOKED_INVITATION.substring(0, Invitation.ID_LENGTH)),
        new Operation.ByUser(TRADER, 1, new Operation.RevokeKey(TRADER, "old")),
        new Operation.DeclareLost(WHOLE_LOG),
        call(ResumeSymbolRequest.newBuilder().setSymbol("BACK").build()),
        call(
            SplitSymbolRequest.newBuilder()
                .setClientId("split")
                .setSymbol("HALT")
                .setNewShares(2)
                .setOldShares(1)
                .setPriceCents(100)
                .build()));
  }

  /** Both parts of the script took effect, and their rows decode to what was written. */
  static void assertStored(StateView view) {
    long now = view.applied().logTimeMillis();
    assertThat(LogClock.in(view).rewinds()).hasSize(1);
    assertThat(Invitation.all(view))
        .extracting(Invitation::secret, Invitation::seatsTaken, each -> each.life() == 0)
        .containsExactlyInAnyOrder(
            tuple(OPEN_INVITATION, 1, false), tuple(REVOKED_INVITATION, 0, true));
    assertThat(AccessReader.apiKeys(view, AccessReader.user(view, TRADER), now))
        .extracting(LogIn::key)
        .containsExactly(new ApiKey("bot", true));
    ArchiveState archive = ArchiveState.in(view);
    LogRanges first = new LogRanges(List.of(new LogRanges.Range(1, archive.watermark())));
    assertThat(archive.holdings()).isEqualTo(new ArchiveHoldings(MOVE, LogRanges.NONE, first));
    Summary account = AccountReader.summary(view, TRADER);
    // $5,000, less ten shares at $50 and the reserve for three at $40.
    assertThat(account.cashCents()).isEqualTo(438_000);
    assertThat(account.holdings())
        .containsExactly(new Summary.HoldingLine(SYMBOL, 5, 5, 5, 50_000));
  }

  /** A repeated client id gets the stored order or transfer, and a halt still holds. */
  static void assertRepeatsAnswered(InProcessCluster node, long nowMillis) throws Exception {
    List<CallReply> replies =
        node.submit(nowMillis, DEPOSIT, BUY, BID, STOP).results().stream()
            .map(result -> (CallReply) result.reply().body())
            .toList();
    assertThat(replies).allMatch(CallReply::isRepeat);
    assertThat(TransferReply.parseFrom(replies.get(0).bytes()).getTransfer().getMemo())
        .isEqualTo("première");
    assertThat(replies.subList(1, 4))
        .extracting(reply -> OrderReply.parseFrom(reply.bytes()).getOrder().getStatus())
        .containsExactly("filled", "open", "open");
    Operation halted = call(placing("halted", "buy", "limit", 1, 100).setSymbol("HALT").build());
    Result refused = node.submit(nowMillis, halted).results().get(0);
    assertThat(((CallReply) refused.reply().body()).reason()).isEqualTo("SYMBOL_HALTED");
  }

  private EntryResult accept(Operation... operations) throws Exception {
    EntryResult applied = log.append(nowMillis, List.of(), List.of(operations));
    assertThat(applied.results()).allMatch(result -> result.reply().outcome() == Outcome.OK);
    return applied;
  }

  private Fact quote() {
    return new Quote(
        SYMBOL, 5_000, TRADER, 0, 0, nowMillis, nowMillis, "key", "proxy", "key-1", new byte[] {1});
  }

  private static Operation createKey(String name, String digits) {
    return new Operation.ByUser(
        TRADER, 1, new Operation.CreateKey(TRADER, new ApiKey(name, true), digits.repeat(32)));
  }

  private static Operation order(String id, String side, String type, long shares, long cents) {
    return call(placing(id, side, type, shares, cents).build());
  }

  private static PlaceOrderRequest.Builder placing(
      String id, String side, String type, long shares, long cents) {
    return PlaceOrderRequest.newBuilder()
        .setClientId(id)
        .setSymbol(SYMBOL)
        .setSide(side)
        .setType(type)
        .setShares(shares)
        .setPriceCents(cents);
  }

  static Operation call(Message request) {
    String type = request.getDescriptorForType().getFullName();
    return new Operation.RequestCommand("", "", new Call(TRADER, 0, type, request.toByteString()));
  }
}
