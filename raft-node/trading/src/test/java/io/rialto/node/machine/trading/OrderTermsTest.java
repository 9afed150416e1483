package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.CommandKind.BUY;
import static io.rialto.node.machine.trading.CommandKind.CANCEL_BUY;
import static io.rialto.node.machine.trading.CommandKind.COMMIT_BUY;
import static io.rialto.node.machine.trading.CommandKind.COMMIT_SELL;
import static io.rialto.node.machine.trading.CommandKind.SELL;
import static io.rialto.node.machine.trading.CommandKind.SET_BUY_AMOUNT;
import static io.rialto.node.machine.trading.CommandKind.SET_SELL_AMOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.rows.RowEncoder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Order ids, orders in shares, limit orders and the cost basis. */
class OrderTermsTest {
  private final TradingFloor floor = new TradingFloor();

  private void upgradeTo(int format) {
    ClusterLife life = floor.index() == 0 ? new ClusterLife(7, 1L << 40, false) : null;
    floor.apply(
        new Entry(
            floor.index() + 1, 1, life, format, null, "n1", floor.now(), List.of(), List.of()));
  }

  private void start(int format) {
    upgradeTo(format);
    floor.add("alice", 10_000_00);
    floor.quote("ABC", 10_00);
    floor.quote("NEW", 200_00);
  }

  private static Command command(CommandKind kind, String symbol, long cents, Terms terms) {
    return new Command(kind, "alice", symbol, cents, "", 0, terms);
  }

  private Reply named(CommandKind kind, long order) {
    return floor.run(command(kind, "", 0, new Terms(order, 0, 0)));
  }

  private Reply inShares(CommandKind kind, long shares, long limitCents) {
    return floor.run(command(kind, "ABC", 0, new Terms(0, shares, limitCents)));
  }

  private long trade(CommandKind kind, long shares, long priceCents) {
    floor.quote("ABC", priceCents);
    long order = Figures.in(inShares(kind, shares, 0)).order();
    assertThat(named(kind == BUY ? COMMIT_BUY : COMMIT_SELL, order).outcome())
        .isEqualTo(Outcome.OK);
    return floor.holding("alice", "ABC").costCents();
  }

  @Test
  void aNamedOrderIsCommittedOnceAndNoOtherInItsPlace() {
    start(6);
    long small = Figures.in(floor.buy("alice", "ABC", 10_00)).order();
    long large = Figures.in(floor.buy("alice", "NEW", 9_000_00)).order();
    floor.restart();

    assertThat(Figures.in(named(COMMIT_BUY, small)).symbol()).isEqualTo("ABC");
    assertThat(named(COMMIT_BUY, small).outcome()).isEqualTo(Outcome.NO_PENDING_BUY);
    assertThat(named(CANCEL_BUY, small).outcome()).isEqualTo(Outcome.NO_PENDING_BUY);
    assertThat(named(COMMIT_SELL, large).outcome()).isEqualTo(Outcome.NO_PENDING_SELL);

    assertThat(floor.cash("alice")).isEqualTo(9_990_00);
    assertThat(floor.summary("alice").pendingBuys())
        .map(Summary.PendingLine::order)
        .containsExactly(large);
  }

  @Test
  void anExpiredOrdersIdIsNeverGivenAgain() {
    start(6);
    long expired = Figures.in(floor.buy("alice", "ABC", 10_00)).order();
    floor.pass(60_001);
    floor.restart();
    floor.quote("ABC", 10_00);

    assertThat(Figures.in(floor.buy("alice", "ABC", 10_00)).order()).isGreaterThan(expired);
    assertThat(named(COMMIT_BUY, expired).outcome()).isEqualTo(Outcome.NO_PENDING_BUY);
  }

  @Test
  void aRequestIdIsNotReusedForAnotherOrder() {
    start(6);
    long first = Figures.in(floor.buy("alice", "ABC", 10_00)).order();
    long second = Figures.in(floor.buy("alice", "ABC", 20_00)).order();

    Reply done = commitAs("r1", first);
    floor.restart();

    assertThat(commitAs("r1", first)).isEqualTo(done);
    assertThat(commitAs("r1", second).outcome()).isNotEqualTo(Outcome.OK);
    assertThat(floor.summary("alice").pendingBuys()).hasSize(1);
  }

  private Reply commitAs(String requestId, long order) {
    return floor
        .apply(
            new Operation.RequestCommand(
                requestId, "", command(COMMIT_BUY, "", 0, new Terms(order, 0, 0))))
        .reply();
  }

  @Test
  void aCommandWithoutTermsIsDigestedAsEarlierReleasesDid() {
    RowEncoder digested = new RowEncoder();
    command(BUY, "ABC", 100, Terms.NONE).writeTo(digested);

    assertThat(digested.toBytes())
        .isEqualTo(
            new RowEncoder()
                .byte1(BUY.number())
                .text("alice")
                .text("ABC")
                .number(100)
                .text("")
                .number(0)
                .toBytes());
  }

  @Test
  void aRefusedLimitOrderLeavesTheEarlierOneArmed() {
    start(6);
    trade(BUY, 121, 10_00);
    inShares(SET_SELL_AMOUNT, 100, 30_00);
    inShares(SET_BUY_AMOUNT, 100, 5_00);
    Summary before = floor.summary("alice");

    assertThat(
            floor.run(command(SET_SELL_AMOUNT, "ABC", 4_000_00, new Terms(0, 0, 25_00))).outcome())
        .isEqualTo(Outcome.INSUFFICIENT_SHARES);
    assertThat(inShares(SET_BUY_AMOUNT, 2_000, 5_00).outcome())
        .isEqualTo(Outcome.INSUFFICIENT_FUNDS);
    assertThat(floor.run(command(SET_BUY_AMOUNT, "ABC", 1_00, new Terms(0, 0, 5_00))).outcome())
        .isEqualTo(Outcome.LESS_THAN_ONE_SHARE);

    assertThat(floor.summary("alice"))
        .usingRecursiveComparison()
        .comparingOnlyFields(
            "cashCents", "reservedCents", "holdings", "buyTriggers", "sellTriggers")
        .isEqualTo(before);
    assertThat(inShares(SET_SELL_AMOUNT, 121, 25_00).outcome()).isEqualTo(Outcome.OK);
    assertThat(floor.holding("alice", "ABC").reserved()).isEqualTo(121);
  }

  @Test
  void aLimitOrderInSharesBuysNoMoreAtABetterPrice() {
    start(6);
    inShares(SET_BUY_AMOUNT, 10, 8_00);
    assertThat(floor.reserved("alice")).isEqualTo(80_00);
    floor.restart();

    floor.quote("ABC", 2_00);

    assertThat(floor.holding("alice", "ABC"))
        .isEqualTo(new Summary.HoldingLine("ABC", 10, 10, 0, 20_00));
    assertThat(floor.cash("alice")).isEqualTo(9_980_00);
    assertThat(floor.reserved("alice")).isZero();
  }

  @Test
  void aLimitThatThePriceHasReachedFillsAtOnce() {
    start(6);
    trade(BUY, 5, 10_00);

    inShares(SET_SELL_AMOUNT, 5, 1_00);

    assertThat(floor.summary("alice").holdings()).isEmpty();
    assertThat(floor.cash("alice")).isEqualTo(10_000_00);
  }

  @Test
  void sharesWorthMoreThanAnyBalanceAreRejected() {
    start(6);
    floor.quote("ABC", 1_000_000_000_000L);

    assertThat(
            List.of(
                inShares(BUY, 1L << 40, 0),
                inShares(SELL, 1L << 40, 0),
                inShares(SET_BUY_AMOUNT, 1L << 40, 1_000_000_000_000L)))
        .map(Reply::outcome)
        .containsOnly(Outcome.BALANCE_LIMIT);
  }

  @Test
  void theCostBasisIsAveraged() {
    start(6);

    assertThat(trade(BUY, 2, 10_00)).isEqualTo(20_00);
    assertThat(trade(BUY, 1, 20_00)).isEqualTo(40_00);
    floor.restart();
    assertThat(trade(SELL, 1, 99_00)).isEqualTo(26_67);
  }

  @Test
  void sharesFromBeforeFormatSixHaveNoCostUntilAllAreSold() {
    start(5);
    floor.buy("alice", "ABC", 20_00);
    floor.run(COMMIT_BUY, "alice");
    assertThat(Figures.in(floor.buy("alice", "ABC", 10_00)).order()).isZero();
    upgradeTo(6);

    assertThat(trade(BUY, 1, 10_00)).isEqualTo(Holding.COST_UNKNOWN);
    assertThat(floor.run(CANCEL_BUY, "alice").outcome()).isEqualTo(Outcome.OK);
    trade(SELL, 3, 10_00);
    assertThat(trade(BUY, 1, 12_00)).isEqualTo(12_00);
  }
}
