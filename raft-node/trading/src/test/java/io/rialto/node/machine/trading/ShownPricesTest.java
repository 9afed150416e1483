package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.HOUR;
import static io.rialto.node.machine.trading.GroupFloor.MINUTE;
import static io.rialto.node.machine.trading.GroupFloor.rules;
import static io.rialto.node.machine.trading.Settings.DAY_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.LogClock;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.Company;
import io.rialto.proto.calls.CompanyList;
import io.rialto.proto.calls.GetPriceSeriesRequest;
import io.rialto.proto.calls.ListCompaniesRequest;
import io.rialto.proto.calls.PricePoint;
import io.rialto.proto.calls.PriceSeries;
import io.rialto.proto.calls.SettleSymbolRequest;
import io.rialto.proto.shape.QuoteText;
import io.rialto.proto.shape.SymbolRules;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What a series and the Market show of X, whatever the quote proxy has answered. */
class ShownPricesTest {
  private static final long START = TradingFloor.START_MILLIS - HOUR;
  private static final long PATH_CENTS = 77_00;
  private static final GetPriceSeriesRequest DAY =
      GetPriceSeriesRequest.newBuilder().setSymbol("X").build();

  private final GroupFloor group = new GroupFloor(rules()).upgraded();
  private final TradingFloor floor = group.floor;

  /** 16:00 UTC. */
  private final long tomorrow = (floor.now() / DAY_MILLIS + 1) * DAY_MILLIS + 16 * HOUR;

  private record Unnamed(String provider, long providerListMillis, List<Company> shipped)
      implements Companies {
    @Override
    public Optional<Company> find(String symbol) {
      return Optional.empty();
    }

    @Override
    public List<Company> search(String text, int limit, SymbolRules rules) {
      return List.of();
    }
  }

  private record Context(StateReader state, SourcePrices sourcePrices) implements QueryContext {
    @Override
    public Companies companies() {
      return new Unnamed("", 0, List.of());
    }

    @Override
    public boolean isLinearizable() {
      return false;
    }

    @Override
    public boolean mayRead(String user) {
      return false;
    }

    @Override
    public AuditSource audit(String user) {
      throw new AssertionError("prices need no audit log");
    }

    @Override
    public void wantPrices(String user, Collection<String> symbols) {
      throw new AssertionError("showing a price must not fetch one");
    }
  }

  private PriceSeries series(GetPriceSeriesRequest request, SourcePrices fetched) {
    return Messages.parse(
        PriceSeries.parser(),
        CallReply.in(new GetPriceSeries().answer(request, new Context(floor.state, fetched)))
            .bytes());
  }

  private CompanyList market(SourcePrices fetched) {
    ListCompaniesRequest request = ListCompaniesRequest.newBuilder().addSymbols("x").build();
    return Messages.parse(
        CompanyList.parser(),
        CallReply.in(new ListCompanies().answer(request, new Context(floor.state, fetched)))
            .bytes());
  }

  private Company company(SourcePrices fetched) {
    return market(fetched).getCompanies(0);
  }

  private static PricePoint point(long millis) {
    return PricePoint.newBuilder().setTimeMillis(millis).setPriceCents(PATH_CENTS).build();
  }

  /** A point each second for the ten minutes up to its end, whether that may be shown or not. */
  private static SourcePrices path(long endMillis) {
    List<PricePoint> chart =
        LongStream.range(0, 700).mapToObj(at -> point(endMillis - (699 - at) * 1_000)).toList();
    List<PricePoint> lastDay = List.of(point(endMillis - DAY_MILLIS), point(endMillis));
    return new SourcePrices(
        "simulated",
        "market",
        START,
        Map.of("X", new SourcePrices.OfSymbol(chart, lastDay, 0, 0)),
        false);
  }

  private static SourcePrices provider(long previousCloseCents, long seenMillis) {
    SourcePrices.OfSymbol known =
        new SourcePrices.OfSymbol(List.of(), List.of(), previousCloseCents, seenMillis);
    return new SourcePrices("feed", "", 0, Map.of("X", known), false);
  }

  private void simulatedQuote(long fetchedMillis, long sourceMillis) {
    String key = QuoteText.CONTEST_PREFIX;
    floor.apply(
        List.of(
            new Quote(
                "X", 100_00, "ann", 7, 0, fetchedMillis, sourceMillis, key, "p", "k", new byte[1])),
        List.of());
  }

  /** Of a path that reaches into the future. */
  private long shownUntil() {
    List<PricePoint> shown = series(DAY, path(floor.now() + MINUTE)).getSimulatedList();
    return shown.get(shown.size() - 1).getTimeMillis();
  }

  @Test
  void underLatestPriceThePathStopsAtAQuoteUntilThatHasExpired() {
    assertThat(shownUntil()).isEqualTo(floor.now() - 67_000);
    long quoted = floor.now() - 1_000;
    simulatedQuote(floor.now(), quoted);

    floor.pass(MINUTE);
    assertThat(group.place("buy", 1, "X").getFillPriceCents()).isEqualTo(100_00);
    assertThat(shownUntil()).isEqualTo(quoted);
    assertThat(company(path(floor.now())))
        .extracting(Company::getPriceCents, Company::getPriceTimeMillis, Company::getFromPath)
        .containsExactly(100_00L, quoted, false);

    floor.pass(MINUTE);
    assertThat(shownUntil()).isEqualTo(floor.now() - 67_000);
    assertThat(company(path(floor.now() - 70_000)))
        .extracting(Company::getPriceCents, Company::getFromPath, Company::getPreviousCloseCents)
        .containsExactly(PATH_CENTS, true, PATH_CENTS);
  }

  /** Quotes come from a cache, late, and from a simulator whose clock is behind or ahead. */
  @Test
  void noOrderFillsAtAPriceThatIsOlderThanOneThatWasShown() {
    Random random = new Random(113);
    long shownMillis = 0;
    int fills = 0;
    for (int step = 0; step < 400; step++) {
      floor.pass(1_000L * random.nextInt(40));
      if (random.nextInt(3) == 0) {
        long fetchedMillis = floor.now() - 1_000L * random.nextInt(65);
        simulatedQuote(fetchedMillis, fetchedMillis - 1_000L * (random.nextInt(12) - 4));
      }
      shownMillis = Math.max(shownMillis, shownUntil());
      if (group.place("buy", 1, "X").getStatus().equals("filled")) {
        assertThat(QuoteBoard.newest(floor.state, "X").sourceTimeMillis())
            .as("step " + step)
            .isGreaterThanOrEqualTo(shownMillis);
        group.place("sell", 1, "X");
        fills++;
      }
    }
    assertThat(fills).isGreaterThan(50);
  }

  @Test
  void aSimulatorWhoseClockIsFarBehindIsShownLaterStill() {
    simulatedQuote(floor.now(), floor.now() - 30_000);
    floor.pass(3 * MINUTE);

    assertThat(shownUntil()).isEqualTo(floor.now() - 90_000);
  }

  @Test
  void theRuleOfTheAnsweringViewDecides() {
    group.set(rules().setFills(Settings.NEXT_PRICE));
    simulatedQuote(floor.now(), floor.now());
    long quoted = floor.now();
    floor.pass(30_000);
    assertThat(shownUntil()).isEqualTo(floor.now());
    assertThat(company(path(floor.now())).getFromPath()).isTrue();

    group.set(rules().setFills(Settings.LATEST_PRICE));

    assertThat(shownUntil()).isEqualTo(quoted);
    assertThat(company(path(floor.now())).getFromPath()).isFalse();
  }

  @Test
  void noChoiceOfTheEndAsksForOrShowsMore() {
    long quoted = floor.now();
    simulatedQuote(quoted, quoted);
    floor.pass(50_000);

    for (long until = quoted - 9_001; until < quoted + 90_000; until += 3_000) {
      GetPriceSeriesRequest request = DAY.toBuilder().setUntilMillis(until).build();
      long lastMillis = Math.min(until, quoted);
      assertThat(PathWish.of(request, floor.state))
          .hasSize(2)
          .allMatch(wish -> wish.untilMillis() <= lastMillis);
      assertThat(series(request, path(floor.now())).getSimulatedList())
          .isNotEmpty()
          .allMatch(point -> point.getTimeMillis() <= lastMillis);
    }
    assertThat(PathWish.of(DAY, floor.state).get(0).untilMillis()).isEqualTo(quoted);
    assertThat(PathWish.of(DAY.toBuilder().setUntilMillis(1).build(), floor.state)).isEmpty();
  }

  @Test
  void aRewindHidesWhatWasFetchedBeforeIt() {
    long realMillis = floor.now() + 1_000;
    floor.pass(5 * MINUTE);
    simulatedQuote(floor.now(), floor.now());
    floor.pass(5 * MINUTE);
    SourcePrices fetched = path(floor.now());

    floor.later(realMillis - floor.now());
    floor.apply(
        new Entry(
            floor.index() + 1,
            1,
            "n1",
            realMillis,
            List.of(new LogClock.RewindRequest()),
            List.of()));

    PriceSeries series = series(DAY, fetched);
    assertThat(series.getUntilMillis()).isEqualTo(realMillis);
    assertThat(series.getLoggedList()).isEmpty();
    assertThat(series.getSimulatedList())
        .isNotEmpty()
        .allMatch(point -> point.getTimeMillis() < realMillis - MINUTE);
  }

  @Test
  void theThreeKindsOfPointsStayApartAndWithinTheLimit() {
    for (int minute = 0; minute < 300; minute++) {
      floor.later(MINUTE);
      simulatedQuote(floor.now(), floor.now());
    }
    List<PricePoint> chart =
        LongStream.range(0, 900).mapToObj(at -> point(START + (at - 800) * MINUTE)).toList();
    SourcePrices.OfSymbol known = new SourcePrices.OfSymbol(chart, List.of(), 0, 0);

    PriceSeries series = series(DAY, new SourcePrices("", "", START, Map.of("X", known), false));

    assertThat(series.getBeforeStartList()).isEqualTo(chart.subList(0, 800));
    assertThat(series.getSimulatedList()).isEqualTo(chart.subList(800, 900));
    assertThat(series.getLoggedList()).hasSize(100);
    assertThat(series.getLogged(99).getTimeMillis()).isEqualTo(floor.now());
  }

  @Test
  void thePathBeginsAgainAfterASplitAndEndsWithASettlement() {
    simulatedQuote(floor.now(), floor.now());
    floor.pass(1_000);
    group.act(group.split("X", 2, 1).setPriceCents(50_00));
    long splitMillis = floor.now();
    floor.pass(3 * MINUTE);

    PriceSeries series = series(DAY, path(floor.now()));
    assertThat(series.getLoggedList()).isEmpty();
    assertThat(series.getSimulated(0).getTimeMillis()).isEqualTo(splitMillis + 1_000);
    assertThat(series.hasPreviousCloseCents()).isFalse();

    group.act(SettleSymbolRequest.newBuilder().setClientId("s").setSymbol("X").setPriceCents(1));
    floor.pass(3 * MINUTE);

    assertThat(series(DAY, path(floor.now())).getSimulatedList()).isEmpty();
    assertThat(company(path(floor.now() - 70_000)).hasPriceCents()).isFalse();
  }

  @Test
  void aPriceOfAnotherSourceGetsNoPathAndKeepsItsOwnLabel() {
    group.quote("X", 12_00);
    floor.pass(5 * MINUTE);

    PriceSeries series = series(DAY, path(floor.now()));

    assertThat(List.of(series.getSource(), series.getPriceModel())).containsExactly("feed", "");
    assertThat(series.getLoggedList()).hasSize(1);
    assertThat(series.getSimulatedList()).isEmpty();
    assertThat(company(path(floor.now() - 70_000)).hasPriceCents()).isFalse();
  }

  @Test
  void aSimulatedPriceIsLabeledSoWhateverTheProxySays() {
    simulatedQuote(floor.now(), floor.now());
    SourcePrices silent = new SourcePrices("", "", 0, Map.of(), true);

    assertThat(market(silent).getSource()).isEqualTo("simulated");
    assertThat(company(silent).getPriceCents()).isEqualTo(100_00);
    assertThat(series(DAY, silent).getIncomplete()).isTrue();
    assertThat(series(DAY, provider(9_00, floor.now())))
        .extracting(PriceSeries::getSource, PriceSeries::hasPreviousCloseCents)
        .containsExactly("simulated", false);
    assertThat(company(provider(9_00, floor.now())).hasPriceCents()).isFalse();
  }

  @Test
  void aProvidersPreviousCloseCountsOnlyOnThePricesTradingDay() {
    group.passTo(tomorrow);
    group.quote("X", 12_00);
    floor.pass(3 * HOUR);

    assertThat(company(provider(9_00, tomorrow + HOUR)).getPreviousCloseCents()).isEqualTo(9_00);
    assertThat(series(DAY, provider(9_00, tomorrow)).getPreviousCloseCents()).isEqualTo(9_00);
    assertThat(List.of(tomorrow + 22 * HOUR, tomorrow - 15 * HOUR, 0L))
        .noneMatch(seen -> company(provider(9_00, seen)).hasPreviousCloseCents());
  }

  @Test
  void onASundayTheDayIsFridayWithItsCloseOnceAndItsChange() {
    group.passTo(tomorrow);
    group.quote("X", 11_00, tomorrow, tomorrow - HOUR);
    for (int day = 1; day <= 2; day++) {
      group.passTo(tomorrow + day * DAY_MILLIS + day * MINUTE);
      group.quote("X", 12_00, floor.now(), tomorrow);
    }

    PriceSeries series = series(DAY, provider(9_00, tomorrow));

    assertThat(series.getLoggedList())
        .extracting(PricePoint::getTimeMillis)
        .containsExactly(tomorrow - HOUR, tomorrow);
    assertThat(series.getUntilMillis()).isEqualTo(tomorrow);
    assertThat(series.getPreviousCloseCents()).isEqualTo(9_00);
    assertThat(PathWish.of(DAY, floor.state)).as("what brings the previous close").isNotEmpty();
    GetPriceSeriesRequest sunday = DAY.toBuilder().setUntilMillis(floor.now()).build();
    assertThat(series(sunday, provider(9_00, tomorrow)).getLoggedList()).isEmpty();
  }

  @Test
  void theMarketSaysThatTheProxyDidNotAnswer() {
    assertThat(market(new SourcePrices("", "", 0, Map.of(), true)).getIncomplete()).isTrue();
    assertThat(market(path(floor.now())).getIncomplete()).isFalse();
  }

  @Test
  void aStoredClosingServesOnLaterDaysButNoCloseReachesAcrossASplit() {
    group.quote("X", 10_00);
    group.place("buy", 1, "X");
    group.passTo(tomorrow - HOUR);
    group.set(rules().setDailyClosing("11:00-05:00"));
    group.passTo(tomorrow - MINUTE);
    group.scheduled("X", 11_00, 0);
    group.passTo(tomorrow + MINUTE);
    group.scheduled("X", 11_50, 0);
    group.passTo(tomorrow + HOUR);
    assertThat(company(provider(0, 0)).hasPreviousCloseCents()).isFalse();

    group.passTo(tomorrow + 22 * HOUR);
    group.quote("X", 12_00);
    assertThat(company(provider(0, 0)).getPreviousCloseCents()).isEqualTo(11_00);

    group.act(group.split("X", 2, 1).setPriceCents(6_00));
    group.quote("X", 6_10);
    assertThat(company(provider(11_00, floor.now())))
        .extracting(Company::getPriceCents, Company::hasPreviousCloseCents)
        .containsExactly(6_10L, false);
  }
}
