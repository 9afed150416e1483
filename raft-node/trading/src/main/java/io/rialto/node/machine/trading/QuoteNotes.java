package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * What is known of a stock beside its latest quote; since storage format 8.
 *
 * @param spelling under which the source has priced it
 * @param datedMillis the latest time that this source has given it, except in the future; or 0
 * @param refusal why the source has given no later price, if it was asked since
 */
record QuoteNotes(String spelling, long datedMillis, Detail refusal) {
  /** Of a quote without a predecessor. */
  static QuoteNotes of(HeldQuote quote) {
    return new QuoteNotes(
        quote.symbol(),
        quote.sourceTimeMillis() == 0 || quote.isAhead() ? 0 : quote.priceTimeMillis(),
        Detail.NONE);
  }

  /**
   * Whether the source dates {@code next} before a known price. A date alone covers its whole day.
   */
  boolean outdate(HeldQuote latest, HeldQuote next) {
    long lastMillis = next.sourceTimeMillis() + (next.hasTimeOfDay() ? 0 : Settings.DAY_MILLIS - 1);
    return next.sourceTimeMillis() != 0 && isComparable(latest, next) && lastMillis < datedMillis;
  }

  /** Once {@code next} has replaced the latest quote. A repeated price does not get newer. */
  QuoteNotes after(HeldQuote latest, HeldQuote next) {
    QuoteNotes own = of(next);
    if (!isComparable(latest, next)) {
      return own;
    }
    boolean isRepeat = next.sourceTimeMillis() == latest.sourceTimeMillis();
    return new QuoteNotes(
        own.spelling, isRepeat ? datedMillis : Math.max(datedMillis, own.datedMillis), Detail.NONE);
  }

  /** Not after a change of the source, nor with a future that a rewind has undone. */
  private boolean isComparable(HeldQuote latest, HeldQuote next) {
    return datedMillis <= next.timeMillis() && latest.source().equals(next.source());
  }

  QuoteNotes refused(Detail reason) {
    return new QuoteNotes(spelling, datedMillis, reason);
  }

  /** Whether the source has said that it does not price the stock, however old a price may be. */
  boolean isDropped() {
    return refusal != Detail.NONE && refusal != Detail.STALE_PRICE;
  }

  RowEncoder encodeInto(RowEncoder row) {
    return row.text(spelling).number(datedMillis).byte1(refusal.number());
  }

  static QuoteNotes decode(RowDecoder row) {
    return new QuoteNotes(row.text(), row.number(), Detail.of(row.byte1()));
  }
}
