package io.rialto.node.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.trading.TradingMachine.ArmedSymbol;
import io.rialto.node.trading.PriceSchedule.Wish;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.quotes.QuotePurpose;
import io.rialto.proto.quotes.SignedQuote;
import io.rialto.quoteproxy.http.NextPriceBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader's schedule against the proxy's budget, on a fake clock. */
@Tag("suite-clients")
class TimetableTest {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long START = Instant.parse("2030-03-04T01:00:00Z").toEpochMilli();

  @TempDir Path directory;

  /** Fails if the budget ever refuses a scheduled fetch. */
  private final class Leader {
    final PriceSchedule schedule = new PriceSchedule();
    final Map<String, Wish> wishes = new TreeMap<>();
    final Map<String, List<Long>> fetches = new TreeMap<>();
    final NextPriceBudget budget;
    final long feedDelay;
    final Rules rules =
        Rules.newBuilder().setPriceIntervalMillis(MINUTE).setSourceDelayMillis(30 * MINUTE).build();
    long now = START;

    Leader(int perMinute, int perDay, long feedDelay) throws IOException {
      this.feedDelay = feedDelay;
      budget =
          new NextPriceBudget(
              Files.createTempDirectory(directory, "proxy"),
              perMinute,
              perDay,
              () -> Instant.ofEpochMilli(now));
      refresh();
    }

    void arm(String stock) {
      wishes.put(stock, Wish.ofOrders(new ArmedSymbol(stock, "alice", 1)));
    }

    void close(String stock, long from) {
      wishes.put(stock, new Wish(new ArmedSymbol(stock, "closing", 0), false, from));
    }

    /** Returns how many the budget has allowed. */
    int lookUp(int most) {
      int sent = 0;
      while (sent < most
          && budget.spend(QuotePurpose.QUOTE_PURPOSE_UNSPECIFIED, schedule.load(now))) {
        sent++;
      }
      return sent;
    }

    void runTo(long end) {
      runTo(end, () -> {});
    }

    void runTo(long end, Runnable traders) {
      while (now < end) {
        traders.run();
        now += TradingLimits.TRIGGER_REFRESH_MILLIS;
        refresh();
      }
    }

    private void refresh() {
      schedule.follow(wishes, rules, stock -> now, now);
      schedule.plan(budget.status(), true, now);
      for (String stock : schedule.take(now)) {
        assertThat(budget.spend(QuotePurpose.SCHEDULE, 0))
            .as("%s at %d", stock, now - START)
            .isTrue();
        schedule.fetched(
            stock,
            SignedQuote.newBuilder()
                .setTimeMillis(now)
                .setQuoteServerTimeMillis(now - feedDelay)
                .build(),
            now);
        fetches.computeIfAbsent(stock, first -> new ArrayList<>()).add(now);
      }
    }
  }

  private static List<String> stocks(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
  }

  /** Stocks whose grid has a time between these two. */
  private List<String> dueBetween(long from, long to, int count) throws IOException {
    Leader unlimited = new Leader(0, 0, 0);
    unlimited.now = from;
    stocks("N", 300).forEach(unlimited::arm);
    unlimited.runTo(to);
    return List.copyOf(unlimited.fetches.keySet()).subList(0, count);
  }

  @Test
  void lookupsAndOrdersThatAreAimedAtAFetchDoNotDelayIt() throws IOException {
    Leader calm = new Leader(60, 0, 2 * MINUTE);
    calm.arm("X");
    calm.runTo(START + 6 * MINUTE);
    long aim = calm.fetches.get("X").get(4);
    List<List<Long>> outcomes = new ArrayList<>();
    for (boolean regrets : List.of(false, true)) {
      Leader leader = new Leader(60, 0, 2 * MINUTE);
      leader.runTo(aim - 126 * SECOND);
      leader.arm("X");
      if (regrets) {
        leader.runTo(aim - 105 * SECOND);
        assertThat(leader.lookUp(3)).isEqualTo(3);
        leader.runTo(aim - 63 * SECOND);
        dueBetween(aim - 7 * SECOND, aim - 4 * SECOND, 3).forEach(leader::arm);
        leader.runTo(aim - 42 * SECOND);
        assertThat(leader.lookUp(41)).isEqualTo(41);
        dueBetween(aim - 24 * SECOND, aim - 8 * SECOND, 21).forEach(leader::arm);
      }
      leader.runTo(aim + 30 * SECOND);
      outcomes.add(leader.fetches.get("X"));
    }
    assertThat(outcomes.get(1)).isEqualTo(outcomes.get(0)).contains(aim);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 60, 0, 10, 2",
    "2, 60, 0, 35, 2",
    "3, 60, 0, 90, 15",
    "4, 60, 0, 60, 0",
    "5, 8, 800, 6, 15",
    "6, 30, 4000, 20, 5",
    "7, 0, 800, 4, 10",
    "8, 13, 0, 12, 29"
  })
  void nothingThatTradersDoChangesWhichOfTheKnownPricesAreFetched(
      long seed, int perMinute, int perDay, int count, int delayMinutes) throws IOException {
    List<Map<String, List<Long>>> outcomes = new ArrayList<>();
    for (boolean interferes : List.of(false, true)) {
      Random random = new Random(seed);
      Leader leader = new Leader(perMinute, perDay, delayMinutes * MINUTE);
      for (String stock : stocks("S", count)) {
        leader.runTo(leader.now + random.nextInt(5_000));
        if (random.nextBoolean()) {
          leader.arm(stock);
        } else {
          leader.close(stock, leader.now + MINUTE);
        }
        meddle(leader, random);
      }
      leader.runTo(leader.now + 1);
      long known = leader.now;
      leader.runTo(
          known + leader.feedDelay + MINUTE, interferes ? () -> meddle(leader, random) : () -> {});
      leader.fetches.keySet().retainAll(stocks("S", count));
      assertThat(leader.fetches.values()).anyMatch(times -> times.get(times.size() - 1) > known);
      outcomes.add(leader.fetches);
    }
    assertThat(outcomes.get(1)).isEqualTo(outcomes.get(0));
  }

  /** Begins and ends orders in other stocks, and takes all lookups that there are. */
  private static void meddle(Leader leader, Random random) {
    String stock = "M" + random.nextInt(50);
    switch (random.nextInt(8)) {
      case 0, 1 -> leader.arm(stock);
      case 2 -> leader.wishes.remove(stock);
      case 3 -> leader.lookUp(60);
      default -> {}
    }
  }

  @ParameterizedTest
  @CsvSource({"35, 9, false", "90, 3, true"})
  void stocksTakeTurnsAndAreReportedIfTheBudgetIsShort(int count, int fetchesMin, boolean isShort)
      throws IOException {
    Leader leader = new Leader(60, 0, 0);
    stocks("S", count).forEach(leader::arm);
    leader.runTo(START + 11 * MINUTE);
    assertThat(leader.fetches.values())
        .hasSize(count)
        .allMatch(times -> times.size() >= fetchesMin);
    assertThat(!leader.schedule.late(leader.now).isEmpty()).isEqualTo(isShort);
  }

  @Test
  void aNewStockIsFetchedWhileAFullTimetableIsFirm() throws IOException {
    Leader leader = new Leader(60, 0, 15 * MINUTE);
    stocks("S", 50).forEach(leader::arm);
    leader.runTo(START + 20 * MINUTE);
    leader.arm("NEW");
    leader.runTo(leader.now + 2 * MINUTE);
    assertThat(leader.fetches).containsKey("NEW");
    leader.runTo(leader.now + 13 * MINUTE);
    assertThat(leader.fetches.get("NEW")).hasSizeGreaterThan(2);
  }

  @ParameterizedTest
  @CsvSource({"0, 4", "15, 20"})
  void aClassGetsItsFirstNinetyMarketOrdersFilled(int delayMinutes, int minutesMax)
      throws IOException {
    Leader leader = new Leader(60, 0, delayMinutes * MINUTE);
    Deque<String> unplaced = new ArrayDeque<>(stocks("S", 90));
    Map<String, Long> placed = new TreeMap<>();
    while (!unplaced.isEmpty() || !leader.wishes.isEmpty()) {
      for (int left = leader.lookUp(unplaced.size()); left > 0; left--) {
        placed.put(unplaced.element(), leader.now);
        leader.arm(unplaced.remove());
      }
      leader.runTo(leader.now + SECOND);
      leader
          .wishes
          .keySet()
          .removeIf(
              stock ->
                  leader.fetches.getOrDefault(stock, List.of()).stream()
                      .anyMatch(time -> time - leader.feedDelay > placed.get(stock)));
      assertThat(leader.now - START).isLessThan(minutesMax * MINUTE);
    }
  }

  @Test
  void aClosingFetchesNinetyStocksUnderAFloodOfLookups() throws IOException {
    Leader leader = new Leader(60, 0, 60 * MINUTE);
    stocks("S", 90).forEach(stock -> leader.close(stock, START + MINUTE));
    leader.runTo(START + MINUTE + 130 * SECOND, () -> leader.lookUp(60));
    assertThat(leader.fetches.values())
        .hasSize(90)
        .allMatch(times -> times.get(0) >= START + MINUTE);
  }
}
