package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.HOUR;
import static io.rialto.node.machine.trading.GroupFloor.MINUTE;
import static io.rialto.node.machine.trading.GroupFloor.rules;
import static io.rialto.node.machine.trading.GroupFloor.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.ClosingValue;
import io.rialto.proto.calls.GetClosingRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.HoldingPage;
import io.rialto.proto.calls.ListHoldingsRequest;
import io.rialto.proto.calls.ListValuesRequest;
import io.rialto.proto.calls.RankedAccount;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.ResumeSymbolRequest;
import io.rialto.proto.calls.SetClosingPriceRequest;
import io.rialto.proto.calls.SettleSymbolRequest;
import io.rialto.proto.calls.ValueHistory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ann holds 100 X, and an entry has two steps. The source delay is 30 minutes. */
class ClosingsTest {
  private static final GetRankingRequest FINAL =
      GetRankingRequest.newBuilder().setFinal(true).build();

  private final GroupFloor group =
      new GroupFloor(
              new TradingFloor(new MachineLimits(10, 10, 100, 2, 1 << 20, 2)),
              rules().setHaltOnMovePercent(15))
          .upgraded();
  private final TradingFloor floor = group.floor;

  /** 16:00 UTC. */
  private final long close =
      (floor.now() / Settings.DAY_MILLIS + 1) * Settings.DAY_MILLIS + 16 * HOUR;

  private final long delayEnd = close + 30 * MINUTE;

  @BeforeEach
  void buy() {
    group.quote("X", 100_00);
    group.place("buy", 100, "X");
    group.set(rules().setClosesMillis(close).setDailyClosing("off"));
  }

  private RankingPage result() {
    group.passTo(Math.max(floor.now(), delayEnd + 1));
    return group.queries.ask(FINAL, RankingPage.parser());
  }

  private static List<String> values(RankingPage page) {
    return page.getAccountsList().stream()
        .map(RankedAccount::getPortfolio)
        .map(account -> account.getUser() + " " + Cents.text(account.getValueCents()))
        .toList();
  }

  private ClosingPage closing() {
    return group.queries.ask(GetClosingRequest.getDefaultInstance(), ClosingPage.parser());
  }

  private List<ClosingValue> history() {
    return group
        .queries
        .ask(ListValuesRequest.newBuilder().setUser("ann").build(), ValueHistory.parser())
        .getValuesList();
  }

  private void assertWaitsFor(String problem) {
    group.passTo(floor.now() + 3 * HOUR);
    assertThat(group.queries.ask(FINAL).reason()).isEqualTo("NOT_FINAL_YET");
    assertThat(closing().getPrices(0))
        .extracting(ClosingPrice::getStatus, ClosingPrice::getProblem)
        .containsExactly("waiting", problem);
  }

  private String decide(String symbol, long cents) {
    return group
        .call("root", SetClosingPriceRequest.newBuilder().setSymbol(symbol).setPriceCents(cents))
        .reason();
  }

  private void fetchAt(long millis, long cents, long ageMillis) {
    group.passTo(millis);
    group.scheduled("X", cents, ageMillis);
  }

  private void makeItDaily() {
    group.passTo(close - HOUR);
    group.set(rules().setClosesMillis(0).setDailyClosing("11:00-05:00"));
  }

  @Test
  void theLastScheduledPriceUpToTheCloseCountsAndNoLookup() {
    fetchAt(close + 14 * MINUTE, 101_00, 15 * MINUTE);
    floor.later(58_000);
    group.quote("X", 109_00, floor.now(), close - 1_000);
    fetchAt(close + 15 * MINUTE, 103_00, 15 * MINUTE);
    group.passTo(delayEnd);
    assertThat(PriceReader.closingFetches(floor.machine())).isEmpty();
    assertThat(group.queries.ask(FINAL).reason()).isEqualTo("NOT_FINAL_YET");
    RankingPage result = result();
    assertThat(values(result)).containsExactly("ann 10100.00");
    assertThat(warnings(result)).isEmpty();
    group.quote("X", 95_00);
    floor.add("ann", 5);
    floor.later(9 * Settings.DAY_MILLIS);
    assertThat(result()).isEqualTo(result);
  }

  @Test
  void aClosedMarketIsFetchedOnceMoreAfterTheDelay() {
    fetchAt(close - MINUTE, 101_00, 3 * HOUR);
    assertThat(PriceReader.closingFetches(floor.machine()))
        .containsExactly(new PriceReader.ClosingFetch("X", delayEnd + 1));
    // Only a trader's order can have caused this fetch.
    fetchAt(close + MINUTE, 109_00, 0);
    fetchAt(delayEnd, 102_00, 0);
    assertThat(values(result())).containsExactly("ann 10200.00");
  }

  @Test
  void afterAnOutageTheFirstOwnPriceCountsAndIsNamed() {
    group.passTo(close + 5 * HOUR);
    group.quote("X", 109_00);
    group.scheduled("X", 104_00, 0);
    group.scheduled("X", 105_00, 0);
    assertThat(values(result())).containsExactly("ann 10400.00");
    assertThat(warnings(result())).containsExactly("X stale");
  }

  @Test
  void anAdministratorDecidesOnlyAPriceThatCannotBeFetched() {
    assertThat(decide("X", 1)).isEqualTo("NO_SUCH_CLOSING");
    group.passTo(close + 1);
    assertThat(decide("X", 1)).isEqualTo("PRICE_NOT_NEEDED");
    group.unknown("X");
    assertWaitsFor("UNKNOWN_SYMBOL");
    assertThat(decide("Y", 1)).isEqualTo("PRICE_NOT_NEEDED");
    assertThat(decide("x", 0)).isEmpty();
    assertThat(values(result())).containsExactly("ann 0.00");
    assertThat(warnings(result())).containsExactly("X decided");
  }

  @Test
  void anOutdatedPriceNeverCounts() {
    fetchAt(delayEnd, 91_00, 8 * Settings.DAY_MILLIS);
    assertWaitsFor("STALE_PRICE");
    group.act(
        SettleSymbolRequest.newBuilder().setClientId("s").setSymbol("X").setPriceCents(54_20));
    assertThat(values(result())).containsExactly("ann 5420.00");
  }

  @Test
  void aHaltedStockCountsAtItsClosingPriceOnceItIsResumed() {
    fetchAt(delayEnd, 80_00, HOUR);
    assertWaitsFor("SYMBOL_HALTED");
    group.scheduled("X", 70_00, 0);
    group.call("root", ResumeSymbolRequest.newBuilder().setSymbol("X"));
    assertThat(values(result())).containsExactly("ann 8000.00");
  }

  @Test
  void aSplitOnTheLastDayCanBeEnteredAfterTheClose() {
    fetchAt(delayEnd, 10_10, HOUR);
    group.act(group.split("X", 10, 1));
    assertThat(values(result())).containsExactly("ann 10100.00");
  }

  @Test
  void anActionAfterTheCloseCannotReplaceASoundPrice() {
    fetchAt(close, 105_00, 0);
    assertThat(group.act(group.split("X", 3, 1)).getReason()).isEqualTo("FINAL_PRICE_KNOWN");
    assertThat(
            group
                .act(
                    SettleSymbolRequest.newBuilder()
                        .setClientId("s")
                        .setSymbol("X")
                        .setPriceCents(90_00))
                .getReason())
        .isEqualTo("FINAL_PRICE_KNOWN");
    assertThat(values(result())).containsExactly("ann 10500.00");
    assertThat(group.act(group.split("X", 3, 1)).getStatus()).isEqualTo("completed");
  }

  @Test
  void aPriceFromBeforeASplitValuesNoNewShare() {
    fetchAt(close - MINUTE, 100_00, 0);
    group.act(group.split("X", 10, 1));
    assertWaitsFor("SPLIT");
  }

  @Test
  void aFillThatFollowsASettlementLeavesNothingToPrice() {
    floor.add("ann", 8_00);
    for (int order = 0; order < 8; order++) {
      group.limit("buy", 1, "Y", 1_00);
    }
    group.passTo(close - MINUTE);
    group.quote("Y", 1_00);
    group.call(
        "root",
        SettleSymbolRequest.newBuilder().setClientId("s").setSymbol("Y").setPriceCents(2_00));
    fetchAt(close, 100_00, 0);
    assertThat(values(result())).containsExactly("ann 10016.00");
  }

  @Test
  void anAccountFromAfterTheCloseIsNotRanked() {
    fetchAt(close, 90_00, 0);
    floor.add("late", 1_00);
    assertThat(values(result())).containsExactly("ann 9000.00");
  }

  @Test
  void reopeningWithdrawsTheFinalRanking() {
    fetchAt(close, 101_00, 0);
    long first = result().getClosing().getNumber();
    group.set(rules().setClosesMillis(close + 2 * HOUR));
    assertThat(group.queries.ask(FINAL).reason()).isEqualTo("NOT_FINAL_YET");
    floor.add("bob", 1_00);
    fetchAt(delayEnd + 2 * HOUR, 98_00, HOUR);
    assertThat(result().getAccounts(1))
        .extracting(
            RankedAccount::getRank,
            RankedAccount::getPreviousRank,
            RankedAccount::getProfitChangeCents,
            RankedAccount::getReturnChangePpm)
        .containsExactly(2L, 1L, -300_00L, -30_000L);
    assertThat(history()).extracting(ClosingValue::getFinal).containsExactly(false, true);
    assertThat(
            values(
                group.queries.ask(
                    GetRankingRequest.newBuilder().setClosing(first).build(),
                    RankingPage.parser())))
        .containsExactly("ann 10100.00");
  }

  @Test
  void allValuesAreOfOneLogIndexWhileCommandsGoOn() {
    makeItDaily();
    "bcdefghijk".chars().forEach(letter -> floor.add(Character.toString(letter), 100_00));
    fetchAt(close, 100_00, 0);
    group.quote("Y", 10_00);
    group.call("k", group.order("buy", 1, "Y"));
    group.passTo(delayEnd + 1);
    group.scheduled("Y", 11_00, 0);
    long index = floor.index();
    group.call("k", group.order("buy", 5, "Y"));
    floor.add("j", 1);
    floor.add("z", 1);
    assertThat(closing().getClosing().getStatus()).isEqualTo("valuing");
    group.passTo(floor.now());
    RankingPage stored =
        group.queries.ask(
            GetRankingRequest.newBuilder().setClosing(1).build(), RankingPage.parser());
    assertThat(stored.getLogIndex()).isEqualTo(index);
    assertThat(values(stored)).hasSize(11).startsWith("k 101.00").endsWith("j 100.00");
  }

  @Test
  void dailyClosingsWaitForNobodyAndTheOldestAreDeleted() {
    makeItDaily();
    for (int day = 0; day <= MachineLimits.CLOSINGS_KEPT; day++) {
      floor.pass(close + day * Settings.DAY_MILLIS - floor.now());
      floor.pass(3 * HOUR);
      floor.tick();
    }
    group.passTo(floor.now());
    assertThat(history())
        .hasSize(MachineLimits.CLOSINGS_KEPT)
        .allMatch(value -> value.getPortfolio().getValueCents() == 10_000_00);
    assertThat(closing().getPrices(0).getStatus()).isEqualTo("latest");
    assertThat(floor.state.get(Table.CLOSINGS, ClosingRows.valueKey(1, "ann"))).isNull();
  }

  @Test
  void aRewindDeletesAClosingThatAWrongClockCaused() {
    fetchAt(close, 101_00, 0);
    assertThat(result().getTotal()).isEqualTo(1);
    floor.later(-5 * HOUR);
    group.apply(0, new LogClock.RewindRequest());
    assertThat(history()).isEmpty();
    fetchAt(close, 102_00, 0);
    assertThat(values(result())).containsExactly("ann 10200.00");
  }

  @Test
  void holdingsArePagedWithTheirFinalPrices() {
    floor.add("bob", 1);
    floor.add("cy", 500_00);
    group.quote("Y", 10_00);
    group.call("cy", group.order("buy", 1, "X"));
    group.call("cy", group.order("buy", 1, "Y"));
    fetchAt(close, 101_00, 0);
    group.scheduled("Y", 11_00, 0);
    group.passTo(delayEnd + 1);
    group.quote("X", 99_00);
    List<String> all = new ArrayList<>();
    String after = "";
    do {
      HoldingPage page =
          group.queries.ask(
              ListHoldingsRequest.newBuilder().setLimit(1).setAfter(after).build(),
              HoldingPage.parser());
      page.getHoldingsList()
          .forEach(held -> all.add(held.getUser() + " " + held.getFinalPriceCents()));
      after = page.getNext();
    } while (!after.isEmpty());
    assertThat(all).containsExactly("ann 10100", "cy 10100", "cy 1100");
  }
}
