package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Moment;
import io.rialto.proto.shape.QuoteText;

/**
 * The quote that counts for a symbol.
 *
 * @param timeMillis the proxy's time of the reply, or the log time of its entry if that is earlier:
 *     its 60 seconds count from here
 * @param sourceTimeMillis the price source's own time of the price; 0 if it gave none
 */
record HeldQuote(
    String symbol, long priceCents, long timeMillis, String cryptokey, long sourceTimeMillis) {

  static final String NO_SOURCE_TIME = "NO_SOURCE_TIME";

  static HeldQuote of(Quote quote, long timeMillis) {
    return new HeldQuote(
        quote.symbol(),
        quote.priceCents(),
        timeMillis,
        quote.cryptokey(),
        quote.quoteServerTimeMillis());
  }

  /** Its source is not known. */
  static HeldQuote of(WatchedQuote quote) {
    return new HeldQuote(
        quote.symbol(), quote.priceCents(), quote.timeMillis(), "", quote.sourceTimeMillis());
  }

  /** The same under another spelling. */
  HeldQuote as(String spelling) {
    return spelling.equals(symbol)
        ? this
        : new HeldQuote(spelling, priceCents, timeMillis, cryptokey, sourceTimeMillis);
  }

  /** Whether the source dates it in the future. */
  boolean isAhead() {
    return sourceTimeMillis - timeMillis > MachineLimits.PRICE_TIME_AHEAD_MILLIS_MAX;
  }

  /** When the price was current at the latest: a source cannot know one after it was fetched. */
  long priceTimeMillis() {
    return sourceTimeMillis == 0 ? timeMillis : Math.min(sourceTimeMillis, timeMillis);
  }

  /** A date alone arrives as midnight UTC. */
  boolean hasTimeOfDay() {
    return sourceTimeMillis % Settings.DAY_MILLIS != 0;
  }

  /** Whether its time can be compared with an order's. */
  boolean isDated() {
    return hasTimeOfDay() && !isAhead();
  }

  /** The price provider's name. */
  String source() {
    if (cryptokey.startsWith(QuoteText.CONTEST_PREFIX)) {
      return "simulated";
    }
    return cryptokey.startsWith(QuoteText.API_PREFIX)
        ? cryptokey.substring(QuoteText.API_PREFIX.length())
        : "quote-server";
  }

  /** Whether it may still be used (trading rules, "Price"). */
  boolean isValidAt(Moment moment) {
    return !moment.isPast(timeMillis, MachineLimits.QUOTE_LIFE_MILLIS);
  }
}
