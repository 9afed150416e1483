package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * The firings of one quote: all triggers of its symbol that it reaches and that were armed before
 * it, in firing order.
 *
 * @param index log index of the quote, and {@code place} its place (from 1) among the entry's
 * @param timeMillis log time of that entry; 0 before storage format 7
 * @param latest the trigger that had its turn last; null if none had
 */
record Round(
    String symbol, long priceCents, long index, int place, long timeMillis, ArmedTrigger latest) {

  /** A round in which no trigger has had its turn. */
  static Round of(HeldQuote quote, Trail trail, int place) {
    return new Round(
        quote.symbol(),
        quote.priceCents(),
        trail.moment().index(),
        place,
        trail.hasFeed() ? trail.moment().logTimeMillis() : 0,
        null);
  }

  Round after(ArmedTrigger trigger) {
    return new Round(symbol, priceCents, index, place, timeMillis, trigger);
  }

  /** Whether a trigger of the symbol is still to have its turn. */
  boolean awaits(ArmedTrigger trigger) {
    return trigger.index() < index
        && trigger.isReachedBy(priceCents)
        && (latest == null || trigger.compareTo(latest) > 0);
  }

  byte[] key() {
    RowEncoder key = new RowEncoder().fixed8(index).fixed4(place);
    return (timeMillis == 0 ? key : key.fixed8(timeMillis)).toBytes();
  }

  byte[] encode() {
    RowEncoder encoder = new RowEncoder().text(symbol).number(priceCents);
    if (latest != null) {
      latest.pack(encoder);
    }
    return encoder.toBytes();
  }

  static Round decode(byte[] key, byte[] row) {
    RowDecoder keyDecoder = new RowDecoder(key);
    RowDecoder value = new RowDecoder(row);
    return new Round(
        value.text(),
        value.number(),
        keyDecoder.fixed8(),
        keyDecoder.fixed4(),
        keyDecoder.isAtEnd() ? 0 : keyDecoder.fixed8(),
        value.isAtEnd() ? null : ArmedTrigger.unpack(value));
  }
}
