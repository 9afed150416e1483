package io.rialto.node.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.proto.quotes.SignedQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PriceScheduleTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;

  private PriceSchedule schedule = new PriceSchedule();

  private List<String> take(long now, String... armed) {
    schedule.follow(
        Stream.of(armed).map(symbol -> new ArmedSymbol(symbol, "alice", 1)).toList(),
        MINUTE,
        symbol -> now);
    return schedule.take(now).stream().map(ArmedSymbol::symbol).toList();
  }

  /** The times at which KO is fetched, whose price stands still until the market opens. */
  private List<Long> fetches(long from, long to, long opening, boolean hasDailyBudget) {
    schedule = new PriceSchedule();
    List<Long> times = new ArrayList<>();
    for (long now = from; now < to; now += 1_000) {
      for (String symbol : take(now, "KO")) {
        times.add(now);
        schedule.fetched(
            SignedQuote.newBuilder()
                .setSymbol(symbol)
                .setQuoteServerTimeMillis(now < opening ? 1 : now)
                .build(),
            now,
            hasDailyBudget);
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
    assertThat(times).filteredOn(time -> time < opening).hasSize(11 + 3);
    assertThat(times).filteredOn(time -> time >= opening).hasSize(29);
    assertThat(fetches(0, HOUR, opening, false)).hasSize(60);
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
}
