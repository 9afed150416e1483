package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.Feature;
import io.rialto.proto.calls.GetSplitWarningRequest;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.SplitWarning;
import io.rialto.proto.calls.UnhaltedMove;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each entry counts one holding from before the upgrade. */
class UnheldStocksTest {
  private final TradingFloor floor = new TradingFloor(new MachineLimits(5, 24, 10_000, 2, 0, 1));
  private final GroupFloor group =
      new GroupFloor(floor, rules().setHaltOnMovePercent(15)).upgraded();

  private void upgrade() {
    group.apply(Feature.UNHELD_STOCKS.firstFormat(), new SymbolSetting.SwitchToExchange());
  }

  private List<String> halted() {
    return group.halts().stream().map(Halt::getSymbol).toList();
  }

  private SplitWarning warning(String symbol) {
    return group.queries.ask(
        GetSplitWarningRequest.newBuilder().setSymbol(symbol).build(), SplitWarning.parser());
  }

  @Test
  void theNewPriceOfAnUnheldStockBecomesTheReference() {
    upgrade();
    group.quote("PLTR", 66_00);
    group.quote("PLTR", 78_00);
    assertThat(group.place("buy", 10, "PLTR").getFillPriceCents()).isEqualTo(78_00);
    group.quote("PLTR", 79_00);
    assertThat(halted()).isEmpty();
    group.quote("PLTR", 66_00);
    assertThat(halted()).containsExactly("PLTR");
  }

  @Test
  void aHoldingAnOrderATriggerOrAPendingBuyUnderAnotherSpellingHalts() {
    upgrade();
    List<String> stocks = List.of("A.B", "B.B", "C.B", "D.B", "E.B");
    stocks.forEach(stock -> group.quote(stock, 10_00));
    group.place("buy", 1, "A-B");
    group.limit("buy", 1, "B-B", 1_00);
    floor.run(CommandKind.SET_BUY_AMOUNT, "ann", "C-B", 1_00);
    floor.run(CommandKind.SET_BUY_TRIGGER, "ann", "C-B", 1_00);
    floor.buy("ann", "D-B", 10_00);
    group.place("buy", 1, "E-B");
    group.place("sell", 1, "E/B");
    floor.restart();
    stocks.forEach(stock -> group.quote(stock, 5_00));
    assertThat(halted()).containsExactly("A.B", "B.B", "C.B", "D.B");
  }

  @Test
  void everyStockHaltsUntilTheEarlierHoldingsAreCounted() {
    List.of("OLD", "EARLY", "LATE").forEach(stock -> group.quote(stock, 10_00));
    List<String> held = List.of("A", "B", "C", "D", "E", "F", "G");
    held.forEach(stock -> floor.own("ann", stock, 1, 10_00));
    group.quote("OLD", 5_00);
    upgrade();
    group.quote("EARLY", 5_00);
    // The walk has passed the first, and has not reached the second.
    group.place("sell", 1, "A");
    floor.restart();
    group.place("sell", 1, "G");
    held.forEach(stock -> floor.tick());
    List.of("LATE", "A", "B", "F", "G").forEach(stock -> group.quote(stock, 5_00));
    assertThat(halted()).containsExactly("B", "EARLY", "F", "OLD");
  }

  @Test
  void aSplitWarnsOnceIfSomebodyHasBoughtAfterAnUnhaltedMove() {
    upgrade();
    group.quote("BRK.B", 100_00);
    group.quote("BRK.B", 10_00);
    UnhaltedMove move =
        UnhaltedMove.newBuilder()
            .setTimeMillis(floor.now())
            .setFromPriceCents(100_00)
            .setToPriceCents(10_00)
            .build();
    assertThat(warning("BRK.B").hasBoughtAfterMove()).isFalse();
    group.place("buy", 1, "BRK-B");
    assertThat(warning("BRK/B").getBoughtAfterMove()).isEqualTo(move);
    assertThat(group.act(group.split("BRK.B", 10, 1)).getBoughtAfterMove()).isEqualTo(move);
    assertThat(group.queries.events("ann", "").toString()).doesNotContain("bought_after_move");
    assertThat(group.act(group.split("BRK.B", 2, 1)).hasBoughtAfterMove()).isFalse();
  }
}
