package io.rialto.node.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.trading.PriceSchedule.Wish;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.quotes.HttpSourceStatus;
import io.rialto.proto.quotes.SignedQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PriceScheduleTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;

  private PriceSchedule schedule = new PriceSchedule();

  private HttpSourceStatus budget = HttpSourceStatus.getDefaultInstance();
  private Rules rules = Rules.newBuilder().setPriceIntervalMillis(MINUTE).build();

  private List<String> take(long now, String... armed) {
    Map<String, Wish> wishes = new TreeMap<>();
    for (String symbol : armed) {
      wishes.put(symbol, Wish.ofOrders(new ArmedSymbol(symbol, "alice", 1)));
    }
    return take(now, wishes);
  }

  private List<String> take(long now, Map<String, Wish> wishes) {
    schedule.follow(wishes, rules, symbol -> now, now);
    schedule.plan(budget, true, now);
    return schedule.take(now);
  }

  /** The times at which KO is fetched, whose price stands still until the market opens. */
  private List<Long> fetches(long from, long to, long opening, boolean hasDailyBudget) {
    schedule = new PriceSchedule();
    budget =
        hasDailyBudget
            ? HttpSourceStatus.newBuilder().setPerDay(800).build()
            : HttpSourceStatus.getDefaultInstance();
    List<Long> times = new ArrayList<>();
    for (long now = from; now < to; now += 1_000) {
      for (String symbol : take(now, "KO")) {
        times.add(now);
        schedule.fetched(
            symbol,
            SignedQuote.newBuilder()
                .setSymbol(symbol)
                .setQuoteServerTimeMillis(now < opening ? 1 : now)
                .build(),
            now);
      }
    }
    return times;
  }

  @Test
  void theMomentOfAnOrderDoesNotShiftItsSymbolsTimes() {
    List<Long> grid = fetches(0, 5 * MINUTE, 0, false);
    assertThat(grid).hasSize(5);
    for (long armed : List.of(7_000L, 31_000L, 59_000L, 100_000L)) {
      assertThat(fetches(armed, 5 * MINUTE, 0, false))
          .isEqualTo(grid.stream().filter(time -> time > armed).toList());
    }
  }

  @Test
  void shortOfBudgetTheLongestWaitingGoesFirstAndANewSymbolBehindThem() {
    assertThat(take(0, "Y", "Z")).isEmpty();
    assertThat(take(MINUTE, "Y", "Z")).containsExactly("Y", "Z");
    schedule.pass("Y", MINUTE);
    schedule.pause("Z", MINUTE, HOUR);
    assertThat(take(MINUTE + 1, "A", "Y", "Z")).isEmpty();
    for (String next : List.of("Z", "Y", "A")) {
      assertThat(take(3 * MINUTE, "A", "Y", "Z")).containsExactly(next);
    }
  }

  @Test
  void aDailyBudgetIsSavedAtNightAndUsedFromTheOpening() {
    long opening = 3 * HOUR + 30 * MINUTE;
    List<Long> times = fetches(0, 4 * HOUR, opening, true);
    // Either change takes effect after the bookings that are firm, which here is one minute.
    assertThat(times).filteredOn(time -> time < opening).hasSize(12 + 3);
    assertThat(times).filteredOn(time -> time >= opening).hasSize(29);
    assertThat(fetches(0, HOUR, opening, false)).hasSize(60);
  }

  @Test
  void aClosingIsFetchedAtItsBeginningAndAfterItsDelayWhateverTheInterval() {
    rules =
        Rules.newBuilder()
            .setPriceIntervalMillis(24 * HOUR)
            .setClosesMillis(3 * MINUTE)
            .setSourceDelayMillis(MINUTE)
            .build();
    Map<String, Wish> held = Map.of("KO", new Wish(new ArmedSymbol("KO", "", 0), false, MINUTE));
    assertThat(take(0, held)).isEmpty();
    assertThat(schedule.wish("KO")).isNull();
    assertThat(take(MINUTE, held)).containsExactly("KO");
    schedule.pass("KO", MINUTE);
    assertThat(take(4 * MINUTE, held)).isEmpty();
    assertThat(take(4 * MINUTE + 1, held)).containsExactly("KO");
  }

  @Test
  void itGoesOnAfterLogTimeIsRewound() {
    assertThat(take(HOUR, "KO")).isEmpty();
    assertThat(take(2 * HOUR, "KO")).containsExactly("KO");
    assertThat(take(0, "KO")).isEmpty();
    schedule.pass("KO", 2 * HOUR);
    assertThat(take(MINUTE, "KO")).containsExactly("KO");
  }

  @Test
  void aSymbolWhoseRequestPausesTheSourceDoesNotStayFirst() {
    assertThat(take(0, "A", "B")).isEmpty();
    assertThat(take(MINUTE, "A", "B")).containsExactly("A", "B");
    schedule.pause("A", MINUTE, 0);
    schedule.pause("B", MINUTE, 0);
    schedule.defer("A", MINUTE);
    assertThat(take(MINUTE, "A", "B")).containsExactly("B");
    assertThat(take(MINUTE, "A", "B")).containsExactly("A");
  }

  @Test
  void underLatestPriceAClosingSavesADailyBudgetForTheFetchAfterTheDelay() {
    rules = rules.toBuilder().setClosesMillis(HOUR).setSourceDelayMillis(30 * MINUTE).build();
    Map<String, Wish> wishes =
        Map.of("KO", new Wish(new ArmedSymbol("KO", "alice", 1), false, 58 * MINUTE));
    List<Long> minutes = new ArrayList<>();
    for (long now = 57 * MINUTE; now < 95 * MINUTE; now += 1_000) {
      schedule.follow(wishes, rules, symbol -> 0, now);
      schedule.plan(
          HttpSourceStatus.newBuilder().setPerMinute(60).setPerDay(800).build(), false, now);
      for (String stock : schedule.take(now)) {
        minutes.add(now / MINUTE);
        schedule.pass(stock, now);
      }
    }
    assertThat(minutes).containsExactly(58L, 90L);
  }
}
