package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.proto.calls.Closing;
import io.rialto.proto.calls.ClosingPrice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * Each symbol's past prices, for charts; no rule reads them. A quote overwrites the row of its
 * minute modulo 256, which bounds the rows of a symbol without a counter. Those last for hours, so
 * the closings supply the earlier days.
 */
public final class PriceHistory {
  private static final long MINUTE_MILLIS = 60_000;
  private static final int SLOTS = 256;

  private PriceHistory() {}

  static void add(Rows rows, HeldQuote quote) {
    if (rows.has(Feature.PRICE_HISTORY)) {
      int slot = Math.floorMod(quote.timeMillis() / MINUTE_MILLIS, SLOTS);
      rows.put(
          Table.PRICES,
          prefix(quote.symbol(), 0).byte1(slot).toBytes(),
          new RowEncoder()
              .number(quote.priceCents())
              .number(quote.timeMillis())
              .number(quote.sourceTimeMillis())
              .toBytes());
    }
  }

  static void delete(Rows rows, String symbol) {
    List<byte[]> keys = new ArrayList<>();
    scan(rows, symbol, (key, value) -> keys.add(key.clone()));
    keys.forEach(key -> rows.delete(Table.PRICES, key));
  }

  /** Oldest first. Any thread. */
  public static List<WatchedQuote> of(StateReader reader, String symbol) {
    List<WatchedQuote> quotes = new ArrayList<>();
    // Prices from before storage format 8 stay under the spelling that they were fetched with.
    for (String spelling : new TreeSet<>(List.of(symbol, QuoteRow.keyOf(reader, symbol)))) {
      scan(
          reader,
          spelling,
          (key, value) -> {
            RowDecoder row = new RowDecoder(value);
            return quotes.add(new WatchedQuote(symbol, row.number(), row.number(), row.number()));
          });
    }
    addClosings(new ClosingRows(reader), symbol, quotes);
    // A rewind of log time leaves later prices behind until their rows are overwritten.
    long nowMillis = AppliedMark.read(reader).logTimeMillis();
    Listings listings = new Listings(reader);
    quotes.removeIf(quote -> quote.timeMillis() > nowMillis || !listings.counts(quote));
    quotes.sort(Comparator.comparingLong(WatchedQuote::timeMillis));
    return quotes;
  }

  private static void addClosings(ClosingRows rows, String symbol, List<WatchedQuote> quotes) {
    TreeSet<Long> times = new TreeSet<>();
    quotes.forEach(quote -> times.addAll(List.of(quote.timeMillis(), quote.sourceTimeMillis())));
    for (Closing closing : rows.stored()) {
      ClosingPrice price = rows.price(closing, symbol).orElse(ClosingPrice.getDefaultInstance());
      long millis = price.getPriceTimeMillis();
      if (price.getStatus().equals(ClosingStock.FETCHED) && times.add(millis)) {
        quotes.add(new WatchedQuote(symbol, price.getPriceCents(), millis, millis));
      }
    }
  }

  private static void scan(StateReader reader, String symbol, StateReader.RowVisitor visitor) {
    reader.scan(Table.PRICES, prefix(symbol, 0).toBytes(), prefix(symbol, 1).toBytes(), visitor);
  }

  private static RowEncoder prefix(String symbol, int separator) {
    return new RowEncoder().rawText(symbol).byte1(separator);
  }
}
