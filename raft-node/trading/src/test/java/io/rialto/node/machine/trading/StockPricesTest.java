package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.HOUR;
import static io.rialto.node.machine.trading.GroupFloor.MINUTE;
import static io.rialto.node.machine.trading.GroupFloor.reason;
import static io.rialto.node.machine.trading.GroupFloor.rules;
import static io.rialto.node.machine.trading.GroupFloor.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.PlaceOrderRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** From storage format 8 on, a stock has one latest price, by its source's times. */
class StockPricesTest {
  private static final long EIGHT_DAYS = 8 * Settings.DAY_MILLIS;

  private final GroupFloor group = new GroupFloor(rules());
  private final TradingFloor floor = group.floor;

  private void own(String symbol, long cents) {
    group.quote(symbol, cents);
    assertThat(group.place("buy", 10, symbol).getStatus()).isEqualTo("filled");
  }

  private List<String> positions() {
    return group.portfolio("ann").getPositionsList().stream()
        .map(held -> held.getShares() + " " + held.getSymbol() + " at " + held.getPriceCents())
        .toList();
  }

  @Test
  void anOutdatedPriceFillsValuesTriggersAndHaltsNothing() {
    group.upgraded().set(rules().setHaltOnMovePercent(5));
    own("X", 30_00);
    Order order = group.limit("buy", 1, "X", 29_00);
    floor.run(CommandKind.SET_BUY_AMOUNT, "ann", "X", 100_00);
    floor.run(CommandKind.SET_BUY_TRIGGER, "ann", "X", 29_00);
    floor.restart();
    group.scheduled("X", 27_32, EIGHT_DAYS);
    assertThat(positions()).containsExactly("10 X at 3000");
    assertThat(group.now(order).getStatus()).isEqualTo("open");
    assertThat(group.halts()).isEmpty();
    floor.pass(MINUTE);
    assertThat(group.place("buy", 1, "X").getReason()).isEqualTo("STALE_PRICE");
  }

  @Test
  void theUpgradeDoesNotSpreadAnOutdatedPriceToOtherSpellings() {
    group.apply(7, new SymbolSetting.SwitchToExchange());
    own("BF-B", 40_00);
    own("BRK.B", 30_00);
    group.scheduled("BF.B", 35_00, EIGHT_DAYS);
    group.scheduled("BRK-B", 27_32, EIGHT_DAYS);
    group.upgraded();
    assertThat(positions()).containsExactly("10 BF-B at 4000", "10 BRK.B at 3000");
    assertThat(group.place("buy", 1, "BRK.B").getFillPriceCents()).isEqualTo(30_00);
    assertThat(ChangeReader.quotes(floor.state))
        .extracting(WatchedQuote::symbol)
        .containsExactly("BF-B", "BRK.B");
  }

  @Test
  void beforeTheUpgradeTheLatestFetchCounts() {
    own("X", 30_00);
    group.scheduled("X", 27_32, EIGHT_DAYS);
    assertThat(positions()).containsExactly("10 X at 2732");
  }

  @Test
  void anOutdatedPriceSettlesOnlyANextPriceOrderThatWasOpenThen() {
    group.upgraded().set(rules().setFills("next-price"));
    group.quote("X", 30_00);
    Order early = group.limit("buy", 1, "X", 29_00);
    floor.later(MINUTE);
    Order late = group.limit("buy", 2, "X", 29_00);
    group.quote("X", 31_00);
    long index = floor.index();
    group.scheduled("X", 28_00, 30_000);
    assertThat(group.now(early).getFillPriceCents()).isEqualTo(28_00);
    assertThat(group.now(late).getStatus()).isEqualTo("open");
    assertThat(positions()).containsExactly("1 X at 3100");
    assertThat(ChangeReader.behind(floor.state, index, 10).orElseThrow().quotes())
        .extracting(WatchedQuote::priceCents)
        .containsExactly(31_00L);
  }

  @Test
  void aPriceFromTheFutureNeitherBlocksADelayedFeedNorLetsAnOutdatedOneIn() {
    group.upgraded();
    own("X", 30_00);
    floor.later(HOUR);
    group.scheduled("X", 31_00, -EIGHT_DAYS);
    group.scheduled("X", 27_32, EIGHT_DAYS);
    assertThat(positions()).containsExactly("10 X at 3100");
    group.scheduled("X", 32_00, 15 * MINUTE);
    assertThat(positions()).containsExactly("10 X at 3200");
  }

  @Test
  void aHaltUnderAnotherSpellingFreezesTheValuation() {
    own("BRK-B", 100_00);
    own("BF-B", 100_00);
    group.call("root", HaltSymbolRequest.newBuilder().setSymbol("BF.B"));
    group.upgraded().call("root", HaltSymbolRequest.newBuilder().setSymbol("BRK.B"));
    group.quote("BRK-B", 40_00);
    group.quote("BF-B", 40_00);
    assertThat(positions()).containsExactly("10 BF-B at 10000", "10 BRK-B at 10000");
    assertThat(warnings(group.ranking())).containsExactly("BF.B halted", "BRK.B halted");
  }

  @Test
  void holdingsUnderTwoSpellingsShareAPriceAndCanBothBeSold() {
    own("BRK.B", 100_00);
    own("BRK-B", 101_00);
    group.upgraded();
    assertThat(positions()).containsExactly("10 BRK-B at 10100", "10 BRK.B at 10100");
    group.limit("sell", 10, "BRK.B", 105_00);
    group.limit("sell", 10, "BRK-B", 105_00);
    assertThat(Trading.armedSymbols(floor.machine()))
        .extracting(TradingMachine.ArmedSymbol::symbol)
        .containsExactly("BRK-B");
    group.quote("NYSE:BRK.B", 106_00);
    assertThat(positions()).isEmpty();
  }

  @Test
  void everyArmedSpellingIsFetchedUntilOneHasAPrice() {
    group.upgraded().limit("buy", 1, "KO", 1);
    floor.add("bob", 1_00);
    group.call("bob", group.order("buy", 1, "AMEX:KO").setType("limit").setPriceCents(1));
    assertThat(Trading.armedSymbols(floor.machine()))
        .extracting(TradingMachine.ArmedSymbol::symbol)
        .containsExactly("AMEX:KO", "KO");
  }

  @Test
  void anAccountKeepsItsSpelling() {
    group.upgraded();
    group.limit("buy", 6, "BRK-B", 100_00);
    group.limit("buy", 4, "BRK/B", 100_00);
    group.quote("BRK.B", 100_00);
    PlaceOrderRequest.Builder sell = group.order("sell", 3, "BRK.B");
    assertThat(group.place(sell).getSymbol()).isEqualTo("BRK-B");
    assertThat(group.call("ann", sell).isRepeat()).isTrue();
    floor.sell("ann", "BRK/B", 200_00);
    floor.run(CommandKind.COMMIT_SELL, "ann");
    assertThat(positions()).containsExactly("5 BRK-B at 10000");
  }

  @Test
  void aDroppedStockIsRefusedAndNamedUntilItHasAPriceAgain() {
    group.upgraded();
    own("FB", 190_00);
    group.set(rules().setFills("next-price"));
    group.unknown("FB:NASDAQ");
    assertThat(warnings(group.ranking())).isEmpty();
    group.unknown("FB");
    floor.restart();
    assertThat(reason(floor.run(CommandKind.QUOTE, "ann", "FB", 0))).isEqualTo("NO_VALID_QUOTE");
    assertThat(group.place("sell", 1, "FB").getReason()).isEqualTo("UNKNOWN_SYMBOL");
    assertThat(warnings(group.ranking())).containsExactly("FB dropped");
    group.quote("FB", 191_00);
    assertThat(group.place("sell", 1, "FB").getStatus()).isEqualTo("open");
  }

  @Test
  void aRankingNamesStaleAndUnpricedStocksInEveryFormat() {
    own("A", 10_00);
    own("B", 10_00);
    floor.later(2 * MINUTE);
    own("C", 10_00);
    group.act(group.split("B", 2, 1));
    assertThat(warnings(group.ranking())).containsExactly("B unpriced", "A stale");
  }

  @Test
  void aLateFetchDoesNotFreeACanceledOrExpiredMarketOrder() {
    group.upgraded().set(rules().setFills("next-price"));
    group.scheduled("X", 100_00, 2 * MINUTE);
    Order canceled = group.place("buy", 9, "X");
    Order expired = group.place(group.order("buy", 9, "X").setExpiresMillis(floor.now() + 11_000));
    floor.later(11_000);
    group.cancel(canceled);
    floor.later(2 * MINUTE + 14_000);
    group.scheduled("X", 100_00, 2 * MINUTE);
    assertThat(List.of(group.now(canceled), group.now(expired)))
        .extracting(Order::getStatus)
        .containsOnly("filled");
  }

  @Test
  void aMarketOrderCanBeCanceledOvernight() {
    group.upgraded().set(rules().setFills("next-price"));
    group.quote("X", 100_00);
    Order order = group.place("buy", 9, "X");
    floor.later(8 * HOUR);
    group.cancel(order);
    group.quote("X", 100_00);
    assertThat(group.now(order).getStatus()).isEqualTo("canceled");
  }

  @Test
  void whatTheClusterRecordsIsInNoTradersHistory() {
    group.upgraded();
    floor.add("admin", 1);
    group.call("admin", rules().setMinimumPriceCents(1));
    assertThat(floor.lastEvents()).extracting(AuditEvent::user).containsOnly("cluster admin");
    group.scheduled("X", 1_00, 0);
    assertThat(floor.lastEvents()).extracting(AuditEvent::user).containsOnly("cluster @schedule");
  }
}
