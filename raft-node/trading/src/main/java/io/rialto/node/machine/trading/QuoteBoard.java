package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Moment;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The newest quote of each symbol. Exchange symbols have no end, so the oldest quotes are evicted
 * then: never a valid one, nor that of a symbol with an armed trigger.
 */
final class QuoteBoard {
  /** More than one, so that the board shrinks again after many quotes were valid at once. */
  private static final int EVICTIONS_PER_QUOTE_MAX = 2;

  private final Rows rows;
  private final Halts halts;
  private final TreeSet<HeldQuote> oldestFirst =
      new TreeSet<>(
          Comparator.comparingLong(HeldQuote::timeMillis).thenComparing(HeldQuote::symbol));
  private final LinkedHashMap<String, HeldQuote> newest = new LinkedHashMap<>();

  QuoteBoard(Rows rows, Halts halts) {
    this.halts = halts;
    this.rows = rows;
    read(rows, quote -> newest.put(quote.symbol(), quote));
    oldestFirst.addAll(newest.values());
  }

  /** Visits what the rows hold, by symbol. */
  static void read(StateReader reader, Consumer<HeldQuote> visitor) {
    reader.scan(
        Table.QUOTES,
        new byte[0],
        null,
        (key, value) -> {
          visitor.accept(decode(key, value));
          return true;
        });
  }

  /** The symbol's newest quote, valid or not; null if there has been none since its last split. */
  HeldQuote newest(String symbol) {
    HeldQuote quote = newest.get(symbol);
    return quote != null && halts.counts(quote) ? quote : null;
  }

  /** The same by the rows, but also one from before a split. */
  static HeldQuote newest(StateReader reader, String symbol) {
    byte[] key = TradingKeys.quote(symbol);
    byte[] row = reader.get(Table.QUOTES, key);
    return row == null ? null : decode(key, row);
  }

  /** The time from which each symbol's newest quote counts, valid or not. */
  Map<String, Long> times() {
    Map<String, Long> times = new TreeMap<>();
    newest.forEach((symbol, quote) -> times.put(symbol, quote.timeMillis()));
    return times;
  }

  /** Puts a quote in force; null if it is ignored: not newer than the one held, or over already. */
  HeldQuote offer(Quote quote, Moment moment) {
    long time = Math.min(quote.timeMillis(), moment.logTimeMillis());
    HeldQuote offered =
        new HeldQuote(
            quote.symbol(),
            quote.priceCents(),
            time,
            quote.cryptokey(),
            quote.quoteServerTimeMillis());
    HeldQuote held = newest.get(quote.symbol());
    if (!offered.isValidAt(moment) || (held != null && time <= held.timeMillis())) {
      return null;
    }
    if (held != null) {
      oldestFirst.remove(held);
    }
    oldestFirst.add(offered);
    newest.put(quote.symbol(), offered);
    rows.put(Table.QUOTES, TradingKeys.quote(quote.symbol()), encode(offered, quote));
    PriceHistory.add(rows, offered);
    return offered;
  }

  /** Backdates the quotes from after the new log time, so that they have just expired. */
  void rewind(Moment moment) {
    long expiredMillis = moment.logTimeMillis() - MachineLimits.QUOTE_LIFE_MILLIS - 1;
    while (!oldestFirst.isEmpty() && oldestFirst.last().timeMillis() > moment.logTimeMillis()) {
      HeldQuote held = oldestFirst.pollLast();
      HeldQuote expired =
          new HeldQuote(
              held.symbol(),
              held.priceCents(),
              expiredMillis,
              held.cryptokey(),
              held.sourceTimeMillis());
      oldestFirst.add(expired);
      newest.put(held.symbol(), expired);
      byte[] key = TradingKeys.quote(held.symbol());
      byte[] row = rows.get(Table.QUOTES, key);
      byte[] proof = Arrays.copyOfRange(row, priceAndTime(held).toBytes().length, row.length);
      rows.put(Table.QUOTES, key, priceAndTime(expired).raw(proof).toBytes());
    }
  }

  /** Whether the current source has given prices, and none with a time of day. */
  boolean lacksTimesOfDay() {
    if (oldestFirst.isEmpty()) {
      return false;
    }
    String source = oldestFirst.last().source();
    return oldestFirst.stream()
        .noneMatch(quote -> quote.hasTimeOfDay() && quote.source().equals(source));
  }

  String newestCryptokey() {
    return oldestFirst.isEmpty() ? "" : oldestFirst.last().cryptokey();
  }

  /** Makes room for a quote that has come in, if there are more than are kept. */
  void evict(Moment moment, Predicate<String> isArmed) {
    int evictions = Math.min(newest.size() - MachineLimits.QUOTES_KEPT, EVICTIONS_PER_QUOTE_MAX);
    Iterator<HeldQuote> quotes = oldestFirst.iterator();
    while (evictions > 0 && quotes.hasNext()) {
      HeldQuote oldest = quotes.next();
      if (oldest.isValidAt(moment)) {
        return;
      }
      if (!isArmed.test(oldest.symbol())) {
        quotes.remove();
        newest.remove(oldest.symbol());
        rows.delete(Table.QUOTES, TradingKeys.quote(oldest.symbol()));
        PriceHistory.delete(rows, oldest.symbol());
        evictions--;
      }
    }
  }

  /** The row also keeps what proves the quote, to be checked by whoever asks. */
  private static byte[] encode(HeldQuote held, Quote quote) {
    return priceAndTime(held)
        .text(held.cryptokey())
        .text(quote.user())
        .number(quote.timeMillis())
        .number(quote.quoteServerTimeMillis())
        .text(quote.proxyName())
        .text(quote.keyId())
        .block(quote.signature())
        .toBytes();
  }

  private static RowEncoder priceAndTime(HeldQuote held) {
    return new RowEncoder().number(held.priceCents()).number(held.timeMillis());
  }

  private static HeldQuote decode(byte[] key, byte[] row) {
    RowDecoder value = new RowDecoder(row);
    long priceCents = value.number();
    long timeMillis = value.number();
    String cryptokey = value.text();
    // The user and the proxy's time.
    value.text();
    value.number();
    return new HeldQuote(
        new RowDecoder(key).textToEnd(), priceCents, timeMillis, cryptokey, value.number());
  }
}
