package io.rialto.node.machine.trading;

import static io.rialto.node.machine.trading.GroupFloor.HOUR;
import static io.rialto.node.machine.trading.GroupFloor.MINUTE;
import static io.rialto.node.machine.trading.Settings.DAY_MILLIS;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * One stock's true trades from a Thursday to the next Wednesday. The session is 09:30 to 16:00 UTC.
 * It knows nothing of Rialto's rules.
 */
final class MarketStock {
  /** The epoch began on a Thursday. */
  static final long THURSDAY = (TradingFloor.START_MILLIS / (7 * DAY_MILLIS) + 1) * 7 * DAY_MILLIS;

  static final long OPENING = 9 * HOUR + 30 * MINUTE;

  final String symbol;

  /** From the opening at {@link #splitMillis}, one original share is so many. */
  final int splitInto;

  final long splitMillis;

  /** The price of an original share, which every split divides without a remainder. */
  private final TreeMap<Long, Long> trades = new TreeMap<>();

  MarketStock(String symbol, SplittableRandom random) {
    this.symbol = symbol;
    splitInto = random.nextInt(8) == 0 ? random.nextInt(2, 4) : 1;
    splitMillis = THURSDAY + List.of(1, 4, 5).get(random.nextInt(3)) * DAY_MILLIS + OPENING;
    long cents = 6 * random.nextLong(100_00, 150_00);
    for (int day : List.of(0, 1, 4, 5, 6)) {
      long midnight = THURSDAY + day * DAY_MILLIS;
      for (long time = OPENING; time <= 16 * HOUR; time += MINUTE) {
        cents += 6 * random.nextLong(-9, 10);
        trades.put(midnight + time, cents);
      }
      if (random.nextInt(3) == 0) {
        trades.put(midnight + 16 * HOUR + random.nextLong(MINUTE, HOUR), cents + 18_00);
      }
    }
  }

  /** The last trade up to a time, as a feed reports it. */
  Listing.Price reported(long millis) {
    Map.Entry<Long, Long> trade = trades.floorEntry(millis);
    return new Listing.Price(
        trade.getValue() / (trade.getKey() >= splitMillis ? splitInto : 1), trade.getKey());
  }

  long trueCents(long millis) {
    return trades.floorEntry(millis).getValue();
  }

  boolean wasTrueAround(long cents, long millis, long marginMillis) {
    return trades
        .subMap(trades.floorKey(millis - marginMillis), millis + marginMillis + 1)
        .containsValue(cents);
  }
}
