package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.operation;
import static io.rialto.node.machine.trading.GroupFloor.reason;
import static io.rialto.node.machine.trading.GroupFloor.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.proto.calls.BuyingPower;
import io.rialto.proto.calls.GetBuyingPowerRequest;
import io.rialto.proto.calls.Order;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ann has 10,000.00, and may put 2,000.00 into one stock. */
class PositionLimitTest {
  private static final String REASON = "POSITION_LIMIT";

  private final GroupFloor group = new GroupFloor(rules());
  private final TradingFloor floor = group.floor;

  private static void limit(GroupFloor group) {
    group.apply(Feature.POSITION_LIMIT.firstFormat(), new SymbolSetting.SwitchToExchange());
    group.set(rules().setStartingCashCents(10_000_00).setPositionLimitPercent(20));
  }

  private static BuyingPower power(GroupFloor group, String symbol, String type, long priceCents) {
    return group.queries.ask(
        GetBuyingPowerRequest.newBuilder()
            .setUser("ann")
            .setSymbol(symbol)
            .setType(type)
            .setPriceCents(priceCents)
            .build(),
        BuyingPower.parser());
  }

  private long room(String symbol) {
    return power(group, symbol, "market", 0).getPositionRoomCents();
  }

  private Reply setBuyAmount(long cents) {
    return floor.run(CommandKind.SET_BUY_AMOUNT, "ann", "ABC", cents);
  }

  @Test
  void theFieldsNeedTheirFormatEvenIfTheyAreUnset() {
    assertThat(
            List.of(
                rules().setPositionLimitPercent(0), rules().setContestName("").setOpensMillis(1)))
        .allSatisfy(
            request ->
                assertThat(new SetRules().feature(request.build()))
                    .isEqualTo(Feature.POSITION_LIMIT));
  }

  @Test
  void badValuesAreFaults() {
    assertThat(
            new SetRules()
                .fault(
                    rules().setContestName("𝒜".repeat(80)).setPositionLimitPercent(1_000).build()))
        .isEmpty();
    assertThat(
            List.of(
                rules().setPositionLimitPercent(-1),
                rules().setPositionLimitPercent(1_001),
                rules().setContestName("x".repeat(81)),
                rules().setContestName("two\nlines")))
        .allSatisfy(request -> assertThat(new SetRules().fault(request.build())).isPresent());
  }

  @Test
  void aLimitNeedsStartingCash() {
    limit(group);
    assertThat(group.call("root", rules().setStartingCashCents(0)).reason())
        .isEqualTo("LIMIT_WITHOUT_CASH");
    group.set(rules().setStartingCashCents(0).setPositionLimitPercent(0));
    assertThat(group.call("root", rules().setPositionLimitPercent(1)).reason())
        .isEqualTo("LIMIT_WITHOUT_CASH");
  }

  @Test
  void costAndEveryKindOfOpenBuyCountAndTheMessageSaysWhatFits() {
    limit(group);
    group.quote("ABC", 100_00);
    group.place("buy", 2, "ABC");
    group.limit("buy", 2, "ABC", 50_00);
    floor.buy("ann", "ABC", 350_00);
    setBuyAmount(400_00);
    group.limit("sell", 1, "ABC", 900_00);
    group.limit("buy", 1, "XYZ", 2_000_00);

    Reply reply =
        floor
            .apply(
                operation(
                    "", "ann", group.order("buy", 5, "ABC").setType("stop").setPriceCents(200_00)))
            .reply();

    assertThat(reason(reply)).isEqualTo(REASON);
    assertThat(reply.message())
        .endsWith(
            "the limit for one stock is 2000.00: this buy needs 1050.00, and 1000.00 is left for ABC, enough for 4 shares");
  }

  @Test
  void theOlderCommandsAreBoundAndAReplacedAmountIsFree() {
    limit(group);
    group.quote("ABC", 100_00);
    assertThat(reason(floor.buy("ann", "ABC", 2_100_00))).isEqualTo(REASON);
    assertThat(reason(floor.buy("ann", "ABC", 2_099_99))).isEqualTo("OK");
    assertThat(reason(setBuyAmount(1))).isEqualTo(REASON);
    floor.run(CommandKind.CANCEL_BUY, "ann");
    setBuyAmount(1_500_00);
    assertThat(reason(setBuyAmount(2_000_00))).isEqualTo("OK");
    assertThat(reason(setBuyAmount(2_000_01))).isEqualTo(REASON);
    assertThat(
            reason(
                floor.run(
                    new Command(
                        CommandKind.SET_BUY_AMOUNT,
                        "ann",
                        "ABC",
                        0,
                        "",
                        0,
                        new Terms(0, 21, 100_00)))))
        .isEqualTo(REASON);

    floor.run(CommandKind.SET_BUY_TRIGGER, "ann", "ABC", 100_00);

    assertThat(floor.holding("ann", "ABC").shares()).isEqualTo(20);
    assertThat(room("ABC")).isZero();
  }

  @Test
  void spellingsFromBeforeFormatEightCountTogether() {
    for (String spelling : List.of("BRK.B", "BRK-B")) {
      group.quote(spelling, 100_00);
      group.place("buy", 9, spelling);
    }
    limit(group);

    assertThat(floor.summary("ann").holdings()).hasSize(2);
    assertThat(group.place("buy", 3, "nyse:brk/b").getReason()).isEqualTo(REASON);
    assertThat(group.place("buy", 2, "BRK-B").getStatus()).isEqualTo("filled");
  }

  @Test
  void anUnknownCostLeavesNoRoomUntilAllIsSold() {
    TradingFloor old = new TradingFloor();
    old.own("ann", "ABC", 2, 1_00);
    GroupFloor upgraded = new GroupFloor(old, rules());
    limit(upgraded);

    assertThat(old.buy("ann", "ABC", 1_00).message()).contains("is unknown");
    assertThat(upgraded.place("sell", 2, "ABC").getStatus()).isEqualTo("filled");
    assertThat(upgraded.place("buy", 1, "ABC").getStatus()).isEqualTo("filled");
  }

  @Test
  void aFillBeyondItsReserveCannotPassTheLimit() {
    limit(group);
    Order stop = group.place(group.order("buy", 19, "ABC").setType("stop").setPriceCents(100_00));
    group.quote("ABC", 106_00);

    assertThat(group.now(stop).getReason()).isEqualTo("PRICE_BEYOND_RESERVE");
    assertThat(room("ABC")).isEqualTo(2_000_00);
  }

  @Test
  void aRiseAndASplitChangeNothing() {
    limit(group);
    group.quote("ABC", 100_00);
    group.place("buy", 15, "ABC");
    group.quote("ABC", 900_00);
    assertThat(room("ABC")).isEqualTo(500_00);

    group.act(group.split("ABC", 10, 1));

    assertThat(floor.holding("ann", "ABC").shares()).isEqualTo(150);
    assertThat(room("ABC")).isEqualTo(500_00);
  }

  @Test
  void aLoweredLimitStopsOnlyNewBuys() {
    limit(group);
    group.quote("ABC", 100_00);
    floor.buy("ann", "ABC", 1_000_00);
    Order open = group.limit("buy", 10, "ABC", 90_00);
    group.set(rules().setPositionLimitPercent(1));

    assertThat(reason(floor.run(CommandKind.COMMIT_BUY, "ann"))).isEqualTo("OK");
    group.quote("ABC", 90_00);
    assertThat(group.now(open).getStatus()).isEqualTo("filled");
    assertThat(group.place("buy", 1, "ABC").getReason()).isEqualTo(REASON);
    assertThat(group.place("sell", 1, "ABC").getStatus()).isEqualTo("filled");
  }

  @Test
  void aMarketOrderWithoutAPriceHasNoSharesUnlessOneIsAssumed() {
    assertThat(power(group, "abc", "market", 0))
        .isEqualTo(
            BuyingPower.newBuilder().setLimitedBy("cash").setAvailableCents(10_000_00).build());
    assertThat(power(group, "abc", "market", 3_000_00).getShares()).isEqualTo(3);
  }

  @Test
  void aFillThatIsStillDueCountsOnce() {
    GroupFloor slow =
        new GroupFloor(new TradingFloor(new MachineLimits(5, 24, 10_000, 2, 0, 1)), rules());
    limit(slow);
    IntStream.range(0, 5).forEach(any -> slow.limit("buy", 1, "ABC", 100_00));
    slow.quote("ABC", 50_00);

    assertThat(AccountReader.openOrderCount(slow.floor.state, "ann")).isPositive();
    assertThat(power(slow, "ABC", "market", 0).getPositionRoomCents()).isEqualTo(1_750_00);
  }

  @ParameterizedTest
  @CsvSource({
    "latest-price, market",
    "latest-price, limit",
    "latest-price, stop",
    "next-price, market",
    "next-price, limit",
    "next-price, stop"
  })
  void exactlyTheSharesOfTheBuyingPowerAreAccepted(String fills, String type) {
    Random random = new Random(1);
    for (int round = 0; round < 20; round++) {
      GroupFloor fresh = new GroupFloor(rules().setFills(fills));
      limit(fresh);
      boolean isByCash = round % 2 == 0;
      fresh.set(rules().setPositionLimitPercent(isByCash ? 200 : 20));
      long cents = 2L + random.nextInt(round < 10 ? 20 : 100_00);
      fresh.quote("BRK.B", cents);
      fresh.limit("buy", 1 + random.nextInt(999), "BRK-B", 1);
      long price = type.equals("market") ? 0 : cents;

      BuyingPower power = power(fresh, "brk/b", type, price);

      assertThat(power.getLimitedBy()).isEqualTo(isByCash ? "cash" : "position_limit");
      assertThat(
              fresh
                  .place(
                      fresh
                          .order("buy", power.getShares() + 1, "BRK.B")
                          .setType(type)
                          .setPriceCents(price))
                  .getReason())
          .isEqualTo(isByCash ? "INSUFFICIENT_FUNDS" : REASON);
      assertThat(
              fresh
                  .place(
                      fresh
                          .order("buy", power.getShares(), "BRK.B")
                          .setType(type)
                          .setPriceCents(price))
                  .getStatus())
          .isIn("open", "filled");
    }
  }
}
