package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.HOUR;
import static io.rialto.node.machine.trading.GroupFloor.MINUTE;
import static io.rialto.node.machine.trading.GroupFloor.reason;
import static io.rialto.node.machine.trading.GroupFloor.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Rules;
import java.time.Instant;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Nothing trades before the open or after the close. */
class ContestHoursTest {
  private final GroupFloor group = new GroupFloor(rules()).upgraded();
  private final TradingFloor floor = group.floor;
  private final long close = floor.now() + 2 * HOUR;

  private void assertNothingTrades(String why) {
    group.quote("X", 10_00);
    assertThat(group.place("buy", 1, "X").getReason()).isEqualTo(why);
    for (CommandKind kind : CommandKind.values()) {
      if (kind.name().matches("BUY|SELL|COMMIT_.*|SET_.*")) {
        assertThat(reason(floor.run(kind, "ann", "X", 10_00))).as(kind.name()).isEqualTo(why);
      }
    }
  }

  @Test
  void noCommandTradesOutsideTheBounds() {
    group.set(rules().setOpensMillis(close - HOUR).setClosesMillis(close));
    assertNothingTrades("CONTEST_NOT_OPEN");
    for (long bound : List.of(close - HOUR, close)) {
      group.passTo(bound - 1_000);
      group.quote("X", 10_00);
      assertThat(group.place("buy", 1, "X").getStatus()).isEqualTo("filled");
    }
    assertNothingTrades("CONTEST_CLOSED");
    assertThat(reason(floor.runAs("ann", new Command(CommandKind.ADD, "ann", "", 1, "", 0))))
        .isEqualTo("CONTEST_CLOSED");
  }

  @Test
  void anEarlierOrderWaitsForTheOpen() {
    Order order = group.limit("buy", 1, "X", 10_00);
    group.set(rules().setOpensMillis(close - HOUR));
    group.quote("X", 9_00);
    group.passTo(close - HOUR);
    group.quote("X", 9_50);
    assertThat(group.now(order).getFillPriceCents()).isEqualTo(9_50);
  }

  @Test
  void theCloseEndsOrdersTriggersAndPendingOrders() {
    group.set(rules().setClosesMillis(close));
    group.passTo(close - 1_000);
    group.quote("X", 10_00);
    Order order = group.limit("buy", 1, "X", 9_00);
    floor.buy("ann", "X", 50_00);
    floor.run(CommandKind.SET_BUY_AMOUNT, "ann", "X", 100_00);
    floor.run(CommandKind.SET_BUY_TRIGGER, "ann", "X", 9_00);
    group.quote("X", 8_00);
    assertThat(group.now(order))
        .extracting(Order::getStatus, Order::getReason)
        .containsExactly("expired", "CONTEST_CLOSED");
    assertThat(floor.available("ann")).isEqualTo(10_000_00);
  }

  @Test
  void aNextPriceOrderWaitsForADelayedFeedButNoLaterPriceFillsIt() {
    group.set(rules().setClosesMillis(close).setFills("next-price"));
    List<Order> orders = new ArrayList<>();
    for (String symbol : List.of("A", "B", "C")) {
      group.quote(symbol, 10_00);
      orders.add(group.limit("buy", 1, symbol, 9_00));
    }
    group.passTo(close + 15 * MINUTE);
    group.quote("A", 8_00, floor.now(), close);
    group.quote("B", 8_00, floor.now(), close + 1);
    assertThat(orders)
        .map(order -> group.now(order).getStatus())
        .containsExactly("filled", "expired", "open");
    group.passTo(close + 30 * MINUTE + 1);
    assertThat(group.now(orders.get(2)).getReason()).isEqualTo("CONTEST_CLOSED");
  }

  @Test
  void closingNowTwiceKeepsTheFirstClose() {
    long first = floor.now();
    group.set(rules().setClosesMillis(-1));
    floor.later(MINUTE);
    group.set(rules().setClosesMillis(-1));
    assertThat(Settings.in(floor.state).getClosesMillis()).isEqualTo(first);
  }

  @Test
  void aCloseInThePastOrBeforeTheOpenIsRejected() {
    assertThat(group.call("root", rules().setClosesMillis(floor.now() - 1)).reason())
        .isEqualTo("CLOSE_IN_THE_PAST");
    assertThat(
            group.call("root", rules().setClosesMillis(close).setOpensMillis(close + 1)).reason())
        .isEqualTo("CLOSE_BEFORE_OPEN");
  }

  @Test
  void onlyTheNewSettingsNeedFormat8() {
    assertThat(
            List.of(
                rules().setFills("next-price"),
                rules().setOpensMillis(0),
                rules().setClosesMillis(0),
                rules().setDailyClosing("")))
        .map(request -> new SetRules().feature(request.build()).firstFormat())
        .containsExactly(7, 8, 8, 8);
  }

  @Test
  void dailyTimesAgreeWithTheJdk() {
    Random random = new Random(1);
    for (int trial = 0; trial < 2_000; trial++) {
      OffsetTime time =
          OffsetTime.of(
              random.nextInt(24),
              random.nextInt(60),
              0,
              0,
              ZoneOffset.ofTotalSeconds(900 * random.nextInt(-48, 57)));
      long after = close + random.nextInt(Integer.MAX_VALUE);
      long next =
          new ContestHours(Rules.newBuilder().setDailyClosing(time.toString()).build())
              .dailyAfter(after)
              .orElseThrow();
      assertThat(Instant.ofEpochMilli(next).atOffset(time.getOffset()).toOffsetTime())
          .isEqualTo(time);
      assertThat(next - after).isBetween(1L, Settings.DAY_MILLIS);
      assertThat(ContestHours.dailyFault(time.toLocalTime().toString())).isPresent();
    }
  }
}
