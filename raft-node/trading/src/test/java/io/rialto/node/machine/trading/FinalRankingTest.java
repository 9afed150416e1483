package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.HOUR;
import static io.rialto.node.machine.trading.GroupFloor.MINUTE;
import static io.rialto.node.machine.trading.GroupFloor.rules;
import static io.rialto.node.machine.trading.GroupFloor.warnings;
import static io.rialto.node.machine.trading.Settings.DAY_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.LogClock;
import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.CorrectRankingRequest;
import io.rialto.proto.calls.GetClosingRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.HaltSymbolRequest;
import io.rialto.proto.calls.RankedAccount;
import io.rialto.proto.calls.RankingPage;
import io.rialto.proto.calls.ResetAccountRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's examples in storage format 9. Ann holds 100 X, and bob has only cash. */
class FinalRankingTest {
  private static final GetRankingRequest FINAL =
      GetRankingRequest.newBuilder().setFinal(true).build();

  private final GroupFloor group = new GroupFloor(rules().setHaltOnMovePercent(15)).upgraded();
  private final TradingFloor floor = group.floor;
  private final long close = (floor.now() / DAY_MILLIS + 9) * DAY_MILLIS + 16 * HOUR;

  @BeforeEach
  void buy() {
    group.quote("X", 100_00);
    group.place("buy", 100, "X");
    floor.add("bob", 500_00);
    group.set(rules().setClosesMillis(close).setDailyClosing("18:00Z"));
  }

  private void upgrade() {
    group.apply(9, new SymbolSetting.SwitchToExchange());
  }

  /** Both times are minutes after the close. */
  private void fetch(long at, long cents, long dated) {
    group.passTo(close + at * MINUTE);
    group.quote(ClusterNames.SCHEDULE, "X", cents, floor.now(), close + dated * MINUTE);
    group.passTo(floor.now());
  }

  private void closeDay(int daysBefore, long cents) {
    fetch(151 - daysBefore * 1_440L, cents, -daysBefore * 1_440L);
  }

  private RankingPage result() {
    group.passTo(Math.max(floor.now(), close + 31 * MINUTE));
    group.passTo(floor.now());
    return group.queries.ask(FINAL, RankingPage.parser());
  }

  private List<String> values() {
    return result().getAccountsList().stream()
        .map(RankedAccount::getPortfolio)
        .map(account -> account.getUser() + " " + Cents.text(account.getValueCents()))
        .toList();
  }

  private ClosingPrice price() {
    return group
        .queries
        .ask(GetClosingRequest.getDefaultInstance(), ClosingPage.parser())
        .getPrices(0);
  }

  private static CorrectRankingRequest.Builder pricing(long cents) {
    CorrectRankingRequest.Builder request = CorrectRankingRequest.newBuilder();
    request.addPricesBuilder().setSymbol("x").setPriceCents(cents);
    return request;
  }

  private String correct(CorrectRankingRequest.Builder request) {
    return group.call("root", request).reason();
  }

  @Test
  void itKeepsFetchingBehindYesterdaysPriceAndNoLaterOneCounts() {
    upgrade();
    fetch(-1, 99_00, -1_000);
    fetch(14, 101_00, -1);
    fetch(25, 112_00, 10);
    assertThat(values()).startsWith("ann 10100.00");
    assertThat(warnings(result())).isEmpty();
  }

  @Test
  void aPriceIsNamedIfTheHostSleptBeforeTheFeedReachedTheClose() {
    upgrade();
    fetch(5, 101_00, -10);
    fetch(900, 105_00, 885);
    assertThat(values()).startsWith("ann 10100.00");
    assertThat(warnings(result())).containsExactly("X unconfirmed");
  }

  @ParameterizedTest
  @CsvSource({"true, OLDER_THAN_FILL", "false, ''"})
  void aNewerLookupMattersOnlyIfItHasFilledAnOrder(boolean buys, String problem) {
    upgrade();
    fetch(-1, 101_00, -1);
    group.quote("X", 102_00);
    if (buys) {
      group.call("bob", group.order("buy", 1, "X"));
    }
    fetch(31, 103_00, 31);
    assertThat(price().getProblem()).isEqualTo(problem);
    assertThat(price().getStatus()).isEqualTo(buys ? "waiting" : "fetched");
  }

  @ParameterizedTest
  @CsvSource({"previous, ann 10400.00", "later, ann 11000.00"})
  void afterAnOutageTheAdministratorChoosesASetButDecidesAHaltFirst(String set, String value) {
    upgrade();
    closeDay(2, 104_00);
    fetch(1_000, 55_00, 1_000);
    CorrectRankingRequest.Builder accept = CorrectRankingRequest.newBuilder().setAccept(set);
    assertThat(correct(accept)).isEqualTo("NOTHING_TO_ACCEPT");

    group.act(group.split("X", 2, 1));

    assertThat(price())
        .extracting(ClosingPrice::getProblem, ClosingPrice::getPreviousPriceCents)
        .containsExactly("AFTER_CLOSE", 52_00L);
    assertThat(correct(accept)).isEmpty();
    assertThat(values()).startsWith(value);
    assertThat(result().getClosing().getCorrections()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"10101, 5051", "4951, 4951"})
  void aPriceFromBeforeASplitWasEnteredCountsForANewShare(long reported, long counted) {
    upgrade();
    group.passTo(close - HOUR);
    group.act(group.split("X", 2, 1));
    fetch(31, reported, -120);
    assertThat(price().getPriceCents()).isEqualTo(counted);
    assertThat(warnings(result())).containsExactly("X split");
  }

  @Test
  void aSplitEndsTheWaitAlsoIfTheHaltBeganAsAnAdministrators() {
    upgrade();
    group.call("root", HaltSymbolRequest.newBuilder().setSymbol("X"));
    fetch(31, 101_00, 0);
    group.quote("X", 50_00);
    group.act(group.split("X", 2, 1));
    assertThat(values()).startsWith("ann 10100.00");
    assertThat(warnings(result())).containsExactly("X split");
  }

  @Test
  void thePreviousPriceIsConvertedForASplitThatARewindHasBackdated() {
    upgrade();
    closeDay(2, 104_00);
    group.act(group.split("X", 2, 1));
    floor.later(-10 * MINUTE);
    group.apply(0, new LogClock.RewindRequest());
    fetch(1_000, 55_00, 1_000);
    assertThat(price().getPreviousPriceCents()).isEqualTo(52_00);
  }

  @Test
  void aSplitStocksPreviousPriceIsGoneInTheFirstEntryAfterTheRetention() {
    upgrade();
    closeDay(2, 104_00);
    group.act(group.split("X", 2, 1));
    fetch(1_000, 55_00, 1_000);
    assertThat(price().getPreviousPriceCents()).isEqualTo(52_00);

    floor.later(30 * DAY_MILLIS);

    assertThat(correct(CorrectRankingRequest.newBuilder().setAccept("previous")))
        .isEqualTo("NOTHING_TO_ACCEPT");
  }

  @Test
  void aCorrectionIsOneChangeOfTheStoredAccounts() {
    upgrade();
    assertThat(correct(pricing(1))).isEqualTo("NO_SUCH_CLOSING");
    fetch(1, 101_00, 0);
    floor.add("late", 7_00);
    fetch(31, 101_00, 0);
    RankingPage before = result();
    group.act(ResetAccountRequest.newBuilder().setClientId("r"));
    floor.add("late", 1_00);
    assertThat(correct(pricing(90_00).addLeaveOut("nobody"))).isEqualTo("NOT_IN_CLOSING");
    assertThat(result()).isEqualTo(before);

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(correct(pricing(90_00).addLeaveOut("bob").addPutBack("late"))).isEmpty();
    }

    assertThat(values()).containsExactly("late 7.00", "ann 9000.00");
    assertThat(result().getLeftOutList()).containsExactly("bob");
    assertThat(result().getClosing().getCorrections()).isOne();
    assertThat(result().getClosing().getCorrectedMillis()).isEqualTo(floor.now());
    group.set(rules().setClosesMillis(0));
    assertThat(correct(pricing(1))).isEqualTo("NO_SUCH_CLOSING");
  }

  @Test
  void aCorrectionEndsThePagingOfTheRankingBeforeIt() {
    upgrade();
    fetch(31, 101_00, 0);
    String next =
        group.queries.ask(FINAL.toBuilder().setLimit(1).build(), RankingPage.parser()).getNext();
    assertThat(correct(pricing(90_00))).isEmpty();
    assertThat(group.queries.ask(FINAL.toBuilder().setAfter(next).build()).reason())
        .isEqualTo("RANKING_EXPIRED");
  }

  @ParameterizedTest
  @CsvSource({
    "none, '', ann 9000.00",
    "deposit, ACCOUNTS_CHANGED, ann 10100.00",
    "split, ACCOUNTS_CHANGED, ann 10100.00",
    "reset, ACCOUNTS_CHANGED, ann 10100.00"
  })
  void aRankingOfFormat8IsValuedAgainOnlyIfNothingHasChanged(
      String change, String reason, String value) {
    fetch(31, 101_00, 0);
    switch (change) {
      case "deposit" -> floor.add("bob", 1);
      case "split" -> group.act(group.split("X", 2, 1));
      case "reset" -> group.act(ResetAccountRequest.newBuilder().setClientId("r"));
      default -> {}
    }
    upgrade();
    assertThat(correct(CorrectRankingRequest.newBuilder().addLeaveOut("bob"))).isEmpty();
    assertThat(correct(pricing(90_00))).isEqualTo(reason);
    assertThat(values()).containsExactly(value);
  }

  @Test
  void inTheEveningTheChangeIsTheDaysAndAClosedMarketIsSaid() {
    closeDay(2, 101_00);
    closeDay(1, 104_00);
    group.passTo(floor.now() + HOUR);
    assertThat(group.ranking().getAccounts(0))
        .extracting(
            RankedAccount::getProfitChangeCents, RankedAccount::getBaselineProfitChangeCents)
        .containsExactly(0L, 300_00L);
    assertThat(group.ranking().getWarnings(0).getMarketClosed()).isTrue();
  }

  @Test
  void aChartKeepsADailyPriceWhoseSlotWasOverwritten() {
    closeDay(2, 101_00);
    floor.later(256 * MINUTE);
    group.quote("X", 102_00);
    assertThat(PriceHistory.of(floor.state, "X"))
        .map(WatchedQuote::priceCents)
        .containsExactly(100_00L, 101_00L, 102_00L);
  }

  @Test
  void aMalformedCorrectionStaysOutOfTheLog() {
    CorrectRanking rule = new CorrectRanking();
    assertThat(rule.fault(pricing(1).mergeFrom(pricing(2).build()).build()))
        .hasValue("X is named twice");
    assertThat(
            List.of(
                CorrectRankingRequest.newBuilder(),
                pricing(-1),
                pricing(1).setAccept("both"),
                pricing(1).addLeaveOut(""),
                pricing(1).addLeaveOut("bob").addPutBack("bob"),
                pricing(1)
                    .addAllPutBack(
                        IntStream.rangeClosed(0, 100).mapToObj(each -> "u" + each).toList())))
        .allMatch(request -> rule.fault(request.build()).isPresent());
  }
}
