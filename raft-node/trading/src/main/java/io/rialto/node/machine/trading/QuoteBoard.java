package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Moment;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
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
  private final LinkedHashMap<String, QuoteRow> newest = new LinkedHashMap<>();

  /** Whether the keys are canonical spellings. */
  private boolean isByStock;

  /** Why the source has no price for this entry's commands. */
  private final Map<String, Detail> missing = new TreeMap<>();

  QuoteBoard(Rows rows, Halts halts) {
    this.halts = halts;
    this.rows = rows;
    isByStock = rows.has(Feature.STOCK_PRICES);
    QuoteRow.forEach(rows, this::hold);
  }

  /** In the entry that brings storage format 8, each stock keeps one quote of its spellings. */
  void beginEntry() {
    missing.clear();
    if (isByStock || !rows.has(Feature.STOCK_PRICES)) {
      return;
    }
    isByStock = true;
    Map<String, HeldQuote> kept = latestByStock();
    for (HeldQuote quote : List.copyOf(oldestFirst)) {
      String stock = keyOf(quote.symbol());
      if (!stock.equals(quote.symbol())) {
        QuoteRow row = newest.remove(quote.symbol());
        oldestFirst.remove(quote);
        rows.delete(Table.QUOTES, TradingKeys.quote(quote.symbol()));
        if (quote.equals(kept.get(stock))) {
          store(row.with(quote.as(stock)));
        }
      }
    }
  }

  /**
   * A later fetch replaces an earlier one unless it is outdated. The canonical spelling wins a tie.
   */
  private Map<String, HeldQuote> latestByStock() {
    List<HeldQuote> quotes = new ArrayList<>(oldestFirst);
    quotes.sort(
        Comparator.comparingLong(HeldQuote::timeMillis)
            .thenComparing(quote -> !keyOf(quote.symbol()).equals(quote.symbol())));
    Map<String, HeldQuote> latest = new TreeMap<>();
    for (HeldQuote quote : quotes) {
      latest.merge(
          keyOf(quote.symbol()),
          quote,
          (held, next) ->
              next.timeMillis() > held.timeMillis() && !QuoteNotes.of(held).outdate(held, next)
                  ? next
                  : held);
    }
    return latest;
  }

  /** The same for all symbols that share their prices. */
  String keyOf(String symbol) {
    return isByStock ? SymbolSpelling.canonical(symbol) : symbol;
  }

  /** The symbol's newest quote, valid or not; null if there has been none since its last split. */
  HeldQuote newest(String symbol) {
    QuoteRow row = newest.get(keyOf(symbol));
    return row != null && halts.counts(row.quote()) ? row.quote().as(symbol) : null;
  }

  /** The same by the rows, but also one from before a split. */
  static HeldQuote newest(StateReader reader, String symbol) {
    return QuoteRow.find(reader, symbol).map(row -> row.quote().as(symbol)).orElse(null);
  }

  /** The time from which each symbol's newest quote counts, valid or not. */
  Map<String, Long> times() {
    Map<String, Long> times = new TreeMap<>();
    newest.forEach((symbol, row) -> times.put(symbol, row.quote().timeMillis()));
    return times;
  }

  /** The spelling under which the source has priced the stock last, or else this one. */
  String spellingOf(String symbol) {
    QuoteRow row = newest.get(keyOf(symbol));
    return row == null ? symbol : row.notes().spelling();
  }

  /** A quote as it counts; null if it is ignored: not newer than the one held, or over already. */
  HeldQuote admit(Quote quote, Moment moment) {
    HeldQuote offered = HeldQuote.of(quote, Math.min(quote.timeMillis(), moment.logTimeMillis()));
    return offered.isValidAt(moment) && isNewer(offered) ? offered : null;
  }

  private boolean isNewer(HeldQuote quote) {
    QuoteRow held = newest.get(keyOf(quote.symbol()));
    return held == null || quote.timeMillis() > held.quote().timeMillis();
  }

  /** Puts an admitted quote in force; false if its source dates it before a known price. */
  boolean offer(HeldQuote offered, Quote quote) {
    HeldQuote keyed = offered.as(keyOf(offered.symbol()));
    QuoteRow held = isByStock ? newest.get(keyed.symbol()) : null;
    if (held != null && held.notes().outdate(held.quote(), offered)) {
      note(held, Detail.STALE_PRICE);
      return false;
    }
    store(
        QuoteRow.of(
            keyed,
            quote,
            held == null ? QuoteNotes.of(offered) : held.notes().after(held.quote(), offered)));
    PriceHistory.add(rows, keyed);
    return true;
  }

  /**
   * Takes the source's final answer in; false if it may only mean that it uses another spelling.
   */
  boolean refuse(MissingQuote answer) {
    missing.put(answer.symbol(), answer.reason());
    boolean isOfStock = spellingOf(answer.symbol()).equals(answer.symbol());
    QuoteRow held = newest.get(keyOf(answer.symbol()));
    if (isByStock && isOfStock && held != null) {
      note(held, answer.reason());
    }
    return isOfStock;
  }

  /** Why the source has no current price for a symbol, if it has said so. */
  Optional<Detail> refusal(String symbol) {
    QuoteRow held = newest.get(keyOf(symbol));
    return Optional.ofNullable(
        held == null || held.notes().refusal() == Detail.NONE
            ? missing.get(symbol)
            : held.notes().refusal());
  }

  /** Whether the source has stopped pricing the stock. Never before storage format 8. */
  boolean isDropped(String symbol) {
    QuoteRow held = newest.get(keyOf(symbol));
    return held != null && held.notes().isDropped();
  }

  private void note(QuoteRow row, Detail refusal) {
    store(new QuoteRow(row.quote(), row.proof(), row.notes().refused(refusal)));
  }

  private void store(QuoteRow row) {
    hold(row);
    row.writeTo(rows);
  }

  private void hold(QuoteRow row) {
    QuoteRow before = newest.put(row.quote().symbol(), row);
    if (before != null) {
      oldestFirst.remove(before.quote());
    }
    oldestFirst.add(row.quote());
  }

  /** Backdates the quotes from after the new log time, so that they have just expired. */
  void rewind(Moment moment) {
    long expiredMillis = moment.logTimeMillis() - MachineLimits.QUOTE_LIFE_MILLIS - 1;
    while (!oldestFirst.isEmpty() && oldestFirst.last().timeMillis() > moment.logTimeMillis()) {
      HeldQuote held = oldestFirst.last();
      HeldQuote expired =
          new HeldQuote(
              held.symbol(),
              held.priceCents(),
              expiredMillis,
              held.cryptokey(),
              held.sourceTimeMillis());
      QuoteRow row = newest.get(held.symbol());
      store(new QuoteRow(expired, row.proof(), QuoteNotes.of(expired.as(row.notes().spelling()))));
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

  String newestSource() {
    return oldestFirst.isEmpty() ? "" : oldestFirst.last().source();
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
}
