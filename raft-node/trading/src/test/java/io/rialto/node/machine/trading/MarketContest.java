package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.HOUR;
import static io.rialto.node.machine.trading.GroupFloor.MINUTE;
import static io.rialto.node.machine.trading.GroupFloor.rules;
import static io.rialto.node.machine.trading.Settings.DAY_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.calls.ClosingPage;
import io.rialto.proto.calls.ClosingPrice;
import io.rialto.proto.calls.CorrectRankingRequest;
import io.rialto.proto.calls.GetClosingRequest;
import io.rialto.proto.calls.GetRankingRequest;
import io.rialto.proto.calls.RankingPage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Runs one seeded contest on {@link MarketStock}s until its ranking is stored. It plays the feed,
 * the leader's schedule, a host that is switched off, and an administrator who enters splits early
 * or late, and who takes any price on offer.
 */
final class MarketContest {
  static final long CASH_CENTS = 1_000_000_00;

  private static final long SLOT_MILLIS = 20_000;
  private static final GetRankingRequest FINAL =
      GetRankingRequest.newBuilder().setFinal(true).build();

  final GroupFloor group = new GroupFloor(rules()).upgraded();
  final Map<String, MarketStock> stocks = new TreeMap<>();
  final long closeMillis;

  /** Each trader's value at the true prices of the close. */
  final Map<String, Long> trueValues = new TreeMap<>(Map.of("ann", CASH_CENTS));

  private final TradingFloor floor = group.floor;
  private final SplittableRandom random;
  private final long feedDelayMillis;
  private final boolean takesTurns;
  private final boolean hasFrozenStock;
  private final TreeMap<Long, Long> outages = new TreeMap<>();
  private final Map<String, Long> fetchedMillis = new TreeMap<>();
  private final Map<String, Long> splitsToEnter = new TreeMap<>();

  MarketContest(long seed, int format) {
    random = new SplittableRandom(seed);
    group.apply(format, new SymbolSetting.SwitchToExchange());
    feedDelayMillis = random.nextBoolean() ? 0 : 15 * MINUTE;
    takesTurns = random.nextBoolean();
    hasFrozenStock = random.nextInt(8) == 0;
    long ofDayMillis =
        oneOf(
            16 * HOUR + 5 * MINUTE,
            16 * HOUR,
            9 * HOUR + 10 * MINUTE,
            9 * HOUR + 35 * MINUTE,
            random.nextLong(DAY_MILLIS));
    closeMillis = MarketStock.THURSDAY + oneOf(1, 1, 3, 4) * DAY_MILLIS + ofDayMillis;
    for (int count = random.nextInt(3); count > 0; count--) {
      long reachMillis = oneOf(5 * MINUTE, 40 * MINUTE, 12 * HOUR);
      long fromMillis = closeMillis + random.nextLong(-reachMillis, reachMillis);
      outages.put(
          fromMillis, fromMillis + random.nextLong(oneOf(20 * MINUTE, 4 * HOUR, 3 * DAY_MILLIS)));
    }
    trade();
    group.set(
        rules()
            .setFills("next-price")
            .setHaltOnMovePercent(15)
            .setClosesMillis(closeMillis)
            .setDailyClosing("18:00Z"));
    while (!isStoredAt(nextMillis())) {
      assertThat(floor.now())
          .as("the end of seed %d", seed)
          .isLessThan(closeMillis + 9 * DAY_MILLIS);
      step();
    }
  }

  private long oneOf(long... values) {
    return values[random.nextInt(values.length)];
  }

  private void trade() {
    group.passTo(MarketStock.THURSDAY + 11 * HOUR);
    floor.add("ann", CASH_CENTS - floor.available("ann"));
    for (String symbol : List.of("A", "B", "C", "D", "E", "F")) {
      MarketStock stock = new MarketStock(symbol, random);
      stocks.put(symbol, stock);
      fetch(symbol);
      if (stock.splitInto > 1) {
        splitsToEnter.put(symbol, stock.splitMillis + random.nextLong(-15 * HOUR, 30 * HOUR));
      }
    }
    for (String user : List.of("bob", "cy", "di", "ed")) {
      floor.add(user, CASH_CENTS);
      long cents = CASH_CENTS;
      for (MarketStock stock : stocks.values()) {
        int shares = random.nextInt(1, 100);
        group.call(user, group.order("buy", shares, stock.symbol));
        cents +=
            shares
                * (stock.trueCents(closeMillis) - stock.trueCents(floor.now() - feedDelayMillis));
      }
      trueValues.put(user, cents);
    }
  }

  private long nextMillis() {
    boolean isBusy = Math.abs(floor.now() - closeMillis) <= HOUR || !wanted().isEmpty();
    long next =
        floor.now() + (isBusy && floor.now() < closeMillis + HOUR ? SLOT_MILLIS : 30 * MINUTE);
    for (Map.Entry<Long, Long> outage : outages.entrySet()) {
      next = next >= outage.getKey() ? Math.max(next, outage.getValue()) : next;
    }
    return next;
  }

  private void step() {
    enterSplits();
    wanted().stream()
        .filter(symbol -> fetchedMillis.get(symbol) + MINUTE <= floor.now())
        .sorted(Comparator.comparing(fetchedMillis::get))
        .limit(takesTurns ? 1 : stocks.size())
        .forEach(this::fetch);
    if (floor.now() > closeMillis + HOUR
        && random.nextInt(4) == 0
        && prices().stream().anyMatch(price -> price.getProblem().equals("AFTER_CLOSE"))) {
      group.call(
          "root",
          CorrectRankingRequest.newBuilder()
              .setAccept(random.nextBoolean() ? "previous" : "later"));
    }
  }

  private boolean isStoredAt(long millis) {
    group.passTo(millis);
    return group.queries.ask(FINAL).reason().isEmpty();
  }

  private List<String> wanted() {
    return PriceReader.closingFetches(floor.machine()).stream()
        .filter(fetch -> fetch.fromMillis() <= floor.now())
        .map(PriceReader.ClosingFetch::symbol)
        .toList();
  }

  /** The frozen stock's feed stops on Thursday evening. */
  private void fetch(String symbol) {
    long lastMillis =
        hasFrozenStock && symbol.equals("A") ? MarketStock.THURSDAY + 20 * HOUR : Long.MAX_VALUE;
    Listing.Price price =
        stocks.get(symbol).reported(Math.min(lastMillis, floor.now() - feedDelayMillis));
    group.quote(ClusterNames.SCHEDULE, symbol, price.cents(), floor.now(), price.timeMillis());
    fetchedMillis.put(symbol, floor.now());
  }

  /** One that the cluster refuses is left until the ranking is stored, or the stock is halted. */
  private void enterSplits() {
    splitsToEnter
        .entrySet()
        .removeIf(
            due ->
                due.getValue() <= floor.now()
                    && !isStoredAt(floor.now())
                    && group
                        .act(group.split(due.getKey(), stocks.get(due.getKey()).splitInto, 1))
                        .getReason()
                        .isEmpty());
  }

  /** A price interval, the stocks' turns, and time for the source to answer. */
  long roundMillis() {
    return MINUTE + (takesTurns ? (stocks.size() - 1) * SLOT_MILLIS : 0) + 10_000;
  }

  boolean isUneventful() {
    return outages.isEmpty()
        && !hasFrozenStock
        && stocks.values().stream().allMatch(stock -> stock.splitInto == 1);
  }

  /** How many shares the accounts hold for an original one. */
  int sharesOf(String symbol) {
    return splitsToEnter.containsKey(symbol) ? 1 : stocks.get(symbol).splitInto;
  }

  RankingPage ranking() {
    return group.queries.ask(FINAL, RankingPage.parser());
  }

  List<ClosingPrice> prices() {
    return group
        .queries
        .ask(GetClosingRequest.getDefaultInstance(), ClosingPage.parser())
        .getPricesList();
  }
}
