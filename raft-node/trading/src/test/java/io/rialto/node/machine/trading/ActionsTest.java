package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.HOUR;
import static io.rialto.node.machine.trading.GroupFloor.reason;
import static io.rialto.node.machine.trading.GroupFloor.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.ResetAccountRequest;
import io.rialto.proto.calls.ResumeSymbolRequest;
import io.rialto.proto.calls.SettleSymbolRequest;
import io.rialto.proto.calls.SplitSymbolRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Splits, settlements and resets, with the halts around them. */
class ActionsTest {
  private final GroupFloor group = new GroupFloor(rules().setHaltOnMovePercent(15));
  private final TradingFloor floor = group.floor;

  private void own(long shares, String symbol, long cents) {
    group.quote(symbol, cents);
    assertThat(group.place("buy", shares, symbol).getStatus()).isEqualTo("filled");
  }

  @Test
  void aStockWithTheNameOfAnExchangeIsHaltedInEverySpelling() {
    GroupFloor halted = new GroupFloor(GroupFloor.rules());
    halted.call("root", HaltSymbolRequest.newBuilder().setSymbol("IEX"));
    for (String spelling : List.of("NYSE:IEX", "IEX:NYSE", "NYSE:IEX.US", "IEX:CBOE")) {
      assertThat(halted.limit("buy", 1, spelling, 1).getReason())
          .as(spelling)
          .isEqualTo("SYMBOL_HALTED");
    }
    assertThat(halted.limit("buy", 1, "KO:IEX", 1).getStatus()).isEqualTo("open");
  }

  @Test
  void aReverseSplitMakesNobodyRich() {
    own(2_019, "XYZ", 50);
    Order order = group.limit("sell", 2_000, "XYZ", 60);
    group.quote("XYZ", 10_00);
    assertThat(group.halts()).extracting(Halt::getReason).containsExactly("move");
    assertThat(group.portfolio("ann").getValueCents()).isEqualTo(10_000_00);

    assertThat(group.act(group.split("XYZ", 20, 1)).getReason()).isEqualTo("RATIO_MISMATCH");
    group.act(group.split("XYZ", 1, 20));

    assertThat(group.now(order).getReason()).isEqualTo("SPLIT");
    assertThat(floor.holding("ann", "XYZ"))
        .isEqualTo(new Summary.HoldingLine("XYZ", 100, 100, 0, 1_000_00));
    assertThat(floor.cash("ann")).isEqualTo(9_000_00);
    group.quote("XYZ", 10_00);
    assertThat(group.halts()).isEmpty();
    assertThat(group.portfolio("ann").getValueCents()).isEqualTo(10_000_00);
  }

  @Test
  void noPriceFromBeforeASplitIsUsedAgain() {
    own(5, "ABC", 1_200_00);
    floor.sell("ann", "ABC", 1_200_00);
    long before = floor.now();
    group.act(group.split("ABC", 10, 1));
    floor.later(1_000);
    group.quote("ABC", 1_200_00, floor.now(), before);

    assertThat(reason(floor.run(CommandKind.COMMIT_SELL, "ann"))).isEqualTo("NO_PENDING_SELL");
    assertThat(reason(floor.sell("ann", "ABC", 1_200_00))).isEqualTo("NO_VALID_QUOTE");
    assertThat(group.place("sell", 50, "ABC").getReason()).isEqualTo("NO_VALID_QUOTE");
    assertThat(group.portfolio("ann").hasValueCents()).isFalse();
    assertThat(PriceHistory.of(floor.state, "ABC")).isEmpty();

    group.quote("ABC", 1_200_00);
    assertThat(group.place("sell", 50, "ABC").getReason())
        .as("entered too early")
        .isEqualTo("SYMBOL_HALTED");
    assertThat(group.portfolio("ann").hasValueCents()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"BRK-B", "BRK/B", "BRK..B.", "BRK.B:NYSE", "NYSE:BRK-B", "BRK-B.US"})
  void noSpellingEscapes(String spelling) {
    own(1, spelling, 400_00);
    own(1, "BRK.A", 400_00);
    group.quote("BRK.B", 200_00);
    assertThat(group.place("buy", 1, "BRK.B").getReason()).isEqualTo("SYMBOL_HALTED");
    assertThat(reason(floor.sell("ann", spelling, 400_00))).isEqualTo("SYMBOL_HALTED");
    group.act(group.split("brk.b", 2, 1));
    assertThat(group.act(group.split(spelling, 4, 2)).getReason()).isEqualTo("ALREADY_SPLIT");
    assertThat(floor.holding("ann", spelling).shares()).isEqualTo(2);
    assertThat(floor.holding("ann", "BRK.A").shares()).isEqualTo(1);
  }

  @Test
  void fractionsNeedAPriceAndAnIdNamesOneAction() {
    own(3, "ABC", 30_00);
    SplitSymbolRequest.Builder split = group.split("ABC", 3, 2);
    assertThat(group.act(split).getReason()).isEqualTo("PRICE_NEEDED");
    assertThat(group.call("root", split.setPriceCents(20_01)).reason())
        .isEqualTo("CLIENT_ID_REUSED");
    group.act(split.setClientId("again"));
    floor.pass(48 * HOUR);
    assertThat(group.call("other", split).isRepeat()).isTrue();
    assertThat(floor.holding("ann", "ABC").shares()).isEqualTo(4);
    assertThat(floor.cash("ann")).isEqualTo(9_920_00);
  }

  @Test
  void aSplitTakesABoundedPartOfEachEntryAndNothingTradesMeanwhile() {
    for (int user = 0; user < 2_100; user++) {
      floor.own("u" + user, "ABC", 1, 10_00);
    }
    group.call("root", group.split("ABC", 2, 1));
    group.quote("ABC", 5_00);
    assertThat(floor.lastEvents()).filteredOn(AuditEvent.Adjustment.class::isInstance).hasSize(999);
    assertThat(group.portfolio("u999").hasValueCents()).isFalse();
    floor.restart();
    assertThat(reason(floor.sell("u0", "ABC", 5_00))).isEqualTo("SYMBOL_HALTED");
    assertThat(reason(floor.sell("u999", "ABC", 10_00))).isEqualTo("OK");
    assertThat(floor.audit()).filteredOn(AuditEvent.Adjustment.class::isInstance).hasSize(2_100);
  }

  @ParameterizedTest
  @CsvSource({"0, 460000", "5420, 1002000"})
  void aDelistedSymbolBecomesCashAndStaysHalted(long cents, long cash) {
    own(100, "ABC", 54_00);
    group.limit("sell", 60, "ABC", 60_00);
    group.act(
        SettleSymbolRequest.newBuilder().setClientId("s").setSymbol("abc").setPriceCents(cents));
    assertThat(floor.cash("ann")).isEqualTo(cash);
    assertThat(group.portfolio("ann").getRealizedCents()).isEqualTo(cash - 10_000_00);
    group.quote("ABC", 1_00);
    assertThat(group.halts()).extracting(Halt::getReason).containsExactly("delisted");
    assertThat(
            group
                .act(
                    SettleSymbolRequest.newBuilder()
                        .setClientId("t")
                        .setSymbol("ABC")
                        .setPriceCents(1))
                .getReason())
        .isEqualTo("SYMBOL_DELISTED");
  }

  @Test
  void cashBeyondTheCapIsCountedAndHaltsNoNode() {
    own(1_000_000, "ABC", 1);
    Action action =
        group.act(
            SettleSymbolRequest.newBuilder()
                .setClientId("s")
                .setSymbol("ABC")
                .setPriceCents(1_000_000_000_000L));
    assertThat(action.getCappedHoldings()).isEqualTo(1);
    assertThat(floor.cash("ann")).isEqualTo(MachineLimits.BALANCE_MAX_CENTS);
  }

  @Test
  void aResetLeavesTheStartingCashAndTheFeedAddsUpToIt() {
    own(10, "ABC", 10_00);
    group.limit("sell", 4, "ABC", 11_00);
    floor.buy("ann", "ABC", 20_00);
    floor.run(CommandKind.SET_BUY_AMOUNT, "ann", "DEF", 30_00);
    group.call("root", rules().setStartingCashCents(500_00));

    assertThat(group.act(ResetAccountRequest.newBuilder().setClientId("r")).getOrders())
        .isEqualTo(3);

    assertThat(floor.available("ann")).isEqualTo(500_00);
    assertThat(group.portfolio("ann").getGrossDepositsCents()).isEqualTo(500_00);
    List<Event> events = group.queries.events("ann", "");
    assertThat(events.stream().mapToLong(Event::getCashChangeCents).sum()).isEqualTo(500_00);
    assertThat(events.stream().mapToLong(Event::getReservedChangeCents).sum()).isZero();
    assertThat(events.stream().mapToLong(Event::getSharesChange).sum()).isZero();
  }

  @Test
  void resumingAcceptsTheMove() {
    own(1, "ABC", 100_00);
    Order order = group.limit("sell", 1, "ABC", 110_00);
    group.quote("ABC", 115_00);
    assertThat(group.now(order).getStatus()).isEqualTo("open");
    group.call("root", ResumeSymbolRequest.newBuilder().setSymbol("abc"));
    group.quote("ABC", 116_00);
    assertThat(group.now(order).getFillPriceCents()).isEqualTo(116_00);
  }
}
