package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * What is remembered of a stock's prices, for all of its spellings. It outlasts the eviction of
 * quotes.
 *
 * @param reference the last price outside a halt, against which a move is measured
 * @param sourceTimeMillis of the latest quote, and {@code datedMillis} the price time that it had
 *     when it was first seen, or 0
 * @param cutMillis of the latest split or settlement; no price up to this time counts
 * @param splitRatio of that split, in lowest terms; else empty
 */
record Listing(
    Price reference, long sourceTimeMillis, long datedMillis, long cutMillis, String splitRatio) {
  static final Listing NONE = new Listing(Price.NONE, 0, 0, 0, "");

  /** A price per share, with its {@linkplain HeldQuote#priceTimeMillis time}. */
  record Price(long cents, long timeMillis) {
    static final Price NONE = new Price(0, 0);

    static Price of(HeldQuote quote) {
      return quote == null ? NONE : new Price(quote.priceCents(), quote.priceTimeMillis());
    }
  }

  /** Whether there is a price, and no split or settlement has come since. */
  boolean counts(Price price) {
    return price.cents > 0 && (cutMillis == 0 || price.timeMillis > cutMillis);
  }

  /** A price that is repeated does not get newer, even if its time lay in the future at first. */
  Listing seeing(HeldQuote quote) {
    long dated = quote.isDated() ? quote.priceTimeMillis() : 0;
    return new Listing(
        reference,
        quote.sourceTimeMillis(),
        quote.sourceTimeMillis() == sourceTimeMillis ? Math.min(dated, datedMillis) : dated,
        cutMillis,
        splitRatio);
  }

  Listing withReference(Price price) {
    return new Listing(price, sourceTimeMillis, datedMillis, cutMillis, splitRatio);
  }

  /** With this quote as the reference, if it has none. */
  Listing orReference(HeldQuote quote) {
    return reference.cents == 0 && counts(Price.of(quote)) ? withReference(Price.of(quote)) : this;
  }

  Listing cutAt(long millis, String ratio) {
    return new Listing(reference, sourceTimeMillis, datedMillis, millis, ratio);
  }

  boolean isMove(long priceCents, int percent) {
    return percent > 0
        && reference.cents > 0
        && Math.abs(priceCents - reference.cents) * 100 >= reference.cents * percent;
  }

  byte[] encode() {
    return new RowEncoder()
        .number(reference.cents)
        .number(reference.timeMillis)
        .number(sourceTimeMillis)
        .number(datedMillis)
        .number(cutMillis)
        .text(splitRatio)
        .toBytes();
  }

  static Listing decode(byte[] stored) {
    RowDecoder row = new RowDecoder(stored);
    return new Listing(
        new Price(row.number(), row.number()),
        row.number(),
        row.number(),
        row.number(),
        row.text());
  }
}
