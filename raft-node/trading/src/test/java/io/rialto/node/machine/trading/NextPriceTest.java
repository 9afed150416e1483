package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.HOUR;
import static io.rialto.node.machine.trading.GroupFloor.MINUTE;
import static io.rialto.node.machine.trading.GroupFloor.reason;
import static io.rialto.node.machine.trading.GroupFloor.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.calls.Order;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nobody can trade at a price that was known when they decided. */
class NextPriceTest {
  private final GroupFloor group = new GroupFloor(rules().setFills("next-price"));
  private final TradingFloor floor = group.floor;

  @BeforeEach
  void firstPrice() {
    group.quote("ABC", 100_00);
    floor.later(2_000);
  }

  /** Times count from the order, and the quote is logged 30 s after it. */
  @ParameterizedTest
  @CsvSource({
    "20000, 1, filled",
    "20000, 0, open",
    "20000, -151200000, open",
    "0, 3000, open",
    "-1000, 3000, open",
    "20000, 25000, filled",
    "20000, 25001, open",
    "80000, 35000, filled",
    "80000, 80000, open",
    "20000, 86000000, open"
  })
  void aPriceFillsOnlyIfItWasFetchedAndDatedAfterTheOrder(long fetched, long dated, String status) {
    assertThat(statusAfter(group, fetched, dated)).isEqualTo(status);
    assertThat(statusAfter(new GroupFloor(rules()), fetched, dated))
        .as("by default")
        .isEqualTo("filled");
  }

  private static String statusAfter(GroupFloor group, long fetched, long dated) {
    Order order = group.limit("buy", 1, "ABC", 99_00);
    group.floor.later(30_000);
    group.quote("ABC", 98_00, order.getCreatedMillis() + fetched, order.getCreatedMillis() + dated);
    return group.now(order).getStatus();
  }

  @Test
  void aPriceFromTheFutureStaysUselessWhenItsTimeComes() {
    long stamp = floor.now() + 50_000;
    group.quote("ABC", 100_00, floor.now(), stamp);
    Order order = group.place("buy", 1, "ABC");
    floor.later(MINUTE);
    floor.restart();
    group.quote("ABC", 100_00, floor.now(), stamp);
    assertThat(group.now(order).getStatus()).isEqualTo("open");
  }

  @Test
  void aPriceFromTheFutureThatCameBeforeTheSwitchStaysUselessToo() {
    GroupFloor late = new GroupFloor(rules());
    long stamp = late.floor.now() + 50_000;
    late.quote("ABC", 100_00, late.floor.now(), stamp);
    late.call("root", rules().setFills("next-price"));
    Order order = late.place("buy", 1, "ABC");
    late.floor.later(MINUTE);
    late.quote("ABC", 100_00, late.floor.now(), stamp);
    assertThat(late.now(order).getStatus()).isEqualTo("open");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1_790_035_200_000L})
  void aSourceWithoutATimeOfDayCannotUseTheMode(long stamp) {
    Order order = group.place("buy", 1, "ABC");
    floor.later(24 * HOUR);
    group.quote("ABC", 100_00, floor.now(), stamp);
    assertThat(group.now(order).getStatus()).isEqualTo("open");
    group.call("root", rules().setFills("latest-price"));
    assertThat(group.call("root", rules().setFills("next-price")).reason())
        .isEqualTo("NO_SOURCE_TIME");
  }

  @ParameterizedTest
  @CsvSource({
    "true, 2, filled",
    "true, 5, filled",
    "true, 6, canceled",
    "false, 2, filled",
    "false, 5, filled",
    "false, 6, expired"
  })
  void withAFeedThatIs15MinutesLateCancelsAndExpiriesCountInSourceTime(
      boolean cancels, int priceMinute, String status) {
    long placed = floor.now();
    Order order =
        group.place(
            group.order("buy", 10, "ABC").setExpiresMillis(cancels ? 0 : placed + 5 * MINUTE));
    floor.later(5 * MINUTE);
    if (cancels) {
      group.cancel(order);
      assertThat(group.cancel(order).isRepeat()).isTrue();
    }
    group.quote("ABC", 90_00, floor.now(), floor.now() - 15 * MINUTE);
    assertThat(floor.reserved("ann")).isEqualTo(1_050_00);

    floor.restart();
    floor.later((10 + priceMinute) * MINUTE);
    group.quote("ABC", 99_00, floor.now(), placed + priceMinute * MINUTE);

    assertThat(group.now(order).getStatus()).isEqualTo(status);
    assertThat(floor.cash("ann")).isEqualTo(status.equals("filled") ? 9_010_00 : 10_000_00);
  }

  @Test
  void atNightOrdersWaitAndACancelEndsAfterTheSourceDelay() {
    floor.later(3 * HOUR);
    assertThat(Figures.in(floor.run(CommandKind.QUOTE, "ann", "ABC", 0)).priceCents())
        .isEqualTo(100_00);
    Order kept = group.place("buy", 1, "ABC");
    Order canceled = group.place("buy", 1, "ABC");
    group.cancel(canceled);
    floor.pass(30 * MINUTE);
    assertThat(group.now(canceled).getStatus()).isEqualTo("open");
    floor.pass(1);
    assertThat(group.now(canceled).getStatus()).isEqualTo("canceled");
    floor.pass(14 * HOUR);
    group.quote("ABC", 104_00);
    assertThat(group.now(kept).getFillPriceCents()).isEqualTo(104_00);

    Order forgotten = group.place("sell", 1, "ABC");
    floor.pass(121 * HOUR);
    assertThat(group.now(forgotten).getStatus()).isEqualTo("expired");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "BUY|SELL|COMMIT.*|SET.*")
  void theCommandsThatLockAPricePointToOrders(CommandKind kind) {
    assertThat(reason(floor.run(kind, "ann", "ABC", 500_00))).isEqualTo("USE_ORDERS");
  }

  @Test
  void whatWasPlacedBeforeTheSwitchFillsNoMore() {
    group.call("root", rules().setFills("latest-price"));
    Order order = group.limit("buy", 1, "ABC", 99_00);
    floor.run(CommandKind.SET_BUY_AMOUNT, "ann", "ABC", 500_00);
    floor.run(CommandKind.SET_BUY_TRIGGER, "ann", "ABC", 99_00);
    group.call("root", rules().setFills("next-price"));
    group.quote("ABC", 98_00);
    assertThat(group.now(order).getReason()).isEqualTo("RULES_CHANGED");
    assertThat(floor.cash("ann")).isEqualTo(10_000_00);
  }

  @Test
  void oneAccountCannotTakeThePriceBudget() {
    assertThat(group.limit("buy", 1, "JUNK", 1).getReason()).isEqualTo("NO_VALID_QUOTE");
    for (int count = 0; count < MachineLimits.ORDER_SYMBOLS_MAX; count++) {
      group.quote("S" + count, 10_00);
      group.limit("buy", 1, "S" + count, 1);
    }
    assertThat(group.limit("buy", 1, "S0", 1).getStatus()).isEqualTo("open");
    assertThat(group.limit("buy", 1, "ABC", 1).getReason()).isEqualTo("TOO_MANY_ORDER_SYMBOLS");
  }
}
