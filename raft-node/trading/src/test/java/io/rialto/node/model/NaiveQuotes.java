package io.rialto.node.model;

import io.rialto.node.machine.trading.Quote;
import io.rialto.proto.shape.SymbolSpelling;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** The newest quote of each symbol (trading rules, "Price"). */
final class NaiveQuotes {

  /** Trading rules, "Sixty seconds": 60,000 ms inclusive. */
  private static final long LIFE_MILLIS = 60_000;

  record Held(
      String symbol, long priceCents, long timeMillis, String cryptokey, long sourceMillis) {
    long priceTime() {
      return sourceMillis == 0 ? timeMillis : Math.min(timeMillis, sourceMillis);
    }

    boolean hasTimeOfDay() {
      return sourceMillis % Duration.ofDays(1).toMillis() != 0;
    }
  }

  /** By canonical spelling, the time of the latest split or settlement. */
  final Map<String, Long> cuts = new TreeMap<>();

  private final Map<String, Held> held = new TreeMap<>();

  /**
   * Takes a quote of an entry, or null if it is ignored: not newer than the one held, or over 60 s
   * old. Its time is the proxy's, or the log time if that is earlier.
   */
  Held take(Quote quote, long now) {
    long time = Math.min(quote.timeMillis(), now);
    Held before = held.get(quote.symbol());
    if (now - time > LIFE_MILLIS || (before != null && time <= before.timeMillis())) {
      return null;
    }
    Held taken =
        new Held(
            quote.symbol(),
            quote.priceCents(),
            time,
            quote.cryptokey(),
            quote.quoteServerTimeMillis());
    held.put(quote.symbol(), taken);
    return taken;
  }

  boolean counts(String symbol, long priceTime) {
    return priceTime > cuts.getOrDefault(SymbolSpelling.canonical(symbol), -1L);
  }

  /** Of any age, but not from before a split; else null. */
  Held latest(String symbol) {
    Held quote = held.get(symbol);
    return quote != null && counts(symbol, quote.priceTime()) ? quote : null;
  }

  /** The model has one source. */
  boolean lacksTimesOfDay() {
    return !held.isEmpty() && held.values().stream().noneMatch(Held::hasTimeOfDay);
  }

  /** Quotes from the undone future have just expired, and its splits have just happened. */
  void rewind(long now) {
    held.replaceAll(
        (symbol, quote) ->
            quote.timeMillis <= now
                ? quote
                : new Held(
                    symbol,
                    quote.priceCents,
                    now - LIFE_MILLIS - 1,
                    quote.cryptokey,
                    quote.sourceMillis));
    cuts.replaceAll((stock, millis) -> Math.min(millis, now));
  }

  /** The quote that a command may use now, or null. */
  Held valid(String symbol, long now) {
    Held quote = latest(symbol);
    return quote == null || now - quote.timeMillis() > LIFE_MILLIS ? null : quote;
  }
}
