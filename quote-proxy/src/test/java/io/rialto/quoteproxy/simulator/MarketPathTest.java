package io.rialto.quoteproxy.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rialto.quoteproxy.PathQuery;
import io.rialto.quoteproxy.simulator.ContestPrices.Point;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarketPathTest {
  private static final long START = 1_700_000_000_000L;
  private static final long DAY = 86_400_000;

  private final ContestPrices prices = new ContestPrices(START, new byte[32]);

  private List<Point> path(long from, long until, int points, long now) {
    return prices.path(new PathQuery("DIS", from, until, points), now);
  }

  /** These values, and the next test's, were computed with the class of release 0.4.0. */
  @ParameterizedTest
  @CsvSource({
    "-5, 31713",
    "1024, 31717",
    "60000, 31747",
    "86400000, 31151",
    "2592000001, 28427",
    "549755813888, 1294",
    "1099511627783, 168"
  })
  void tradedPricesAreThoseOfTheLastRelease(long elapsed, long cents) {
    assertThat(prices.priceCents("DIS", START + elapsed)).isEqualTo(cents);
    assertThat(prices.withoutContest().priceCents("DIS", START + elapsed)).isEqualTo(cents);
  }

  @Test
  void soAreTwoThousandRandomOnes() {
    Random random = new Random(4);
    long hash = 0;
    for (int i = 0; i < 2_000; i++) {
      hash = 31 * hash + prices.priceCents("S" + i, START + (random.nextLong() >>> (24 + i % 40)));
    }
    assertThat(hash).isEqualTo(-8536840719758772929L);
  }

  @Test
  void anyRangeGivesTradedPricesInOrderAndNothingAfterNow() {
    Random random = new Random(113);
    long[] extremes = {Long.MIN_VALUE, -1, 0, START, Long.MAX_VALUE};
    for (int round = 0; round < 400; round++) {
      long now = START + (random.nextLong() >> (25 + random.nextInt(38)));
      long[] ends = new long[2];
      for (int end = 0; end < 2; end++) {
        ends[end] =
            random.nextInt(3) == 0
                ? extremes[random.nextInt(extremes.length)]
                : now + (random.nextLong() >> (28 + random.nextInt(35)));
      }
      int points = 2 + random.nextInt(20);

      List<Point> path = path(ends[0], ends[1], points, now);

      long first = Math.max(ends[0], Math.min(START, now) - 32 * DAY);
      long last = Math.min(ends[1], now);
      List<Long> times = path.stream().map(Point::timeMillis).toList();
      if (first > last) {
        assertThat(times).as("round %d", round).isEmpty();
      } else {
        assertThat(times)
            .as("round %d", round)
            .isSorted()
            .doesNotHaveDuplicates()
            .hasSizeLessThanOrEqualTo(points)
            .startsWith(first)
            .endsWith(last);
      }
      assertThat(path)
          .filteredOn(point -> point.timeMillis() >= Math.min(START, now))
          .allMatch(point -> point.priceCents() == prices.priceCents("DIS", point.timeMillis()));
    }
  }

  @Test
  void aMonthsChartIsFullAtTheStartAndItsPointsStayInPlace() {
    long now = START + 5_000;
    List<Point> early = path(now - 30 * DAY, now, 1_000, now);
    List<Point> late = path(now - 29 * DAY, now + DAY, 1_000, now + DAY);

    assertThat(early).hasSizeBetween(500, 1_000).contains(new Point(START, 31713));
    assertThat(early.get(0).timeMillis()).isEqualTo(now - 30 * DAY);
    assertThat(late).containsAll(early.subList(40, early.size() - 1));
  }

  @Test
  void theInventedPathEndsAtTheStartPriceAndTellsNothingOfTheTradedOne() {
    assertThat(path(START - 1, START - 1, 2, START).get(0).priceCents())
        .isCloseTo(31713, within(1L));
    long agreeing =
        IntStream.range(0, 400)
            .mapToObj(i -> new PathQuery("S" + i, START - (1 << 26), START + (1 << 26), 4))
            .map(query -> prices.path(query, START + DAY))
            .filter(
                path ->
                    (path.get(0).priceCents() > path.get(1).priceCents())
                        == (path.get(2).priceCents() > path.get(1).priceCents()))
            .count();
    assertThat(agreeing).isBetween(160L, 240L);
  }
}
