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
    String symbol,
    long priceCents,
    long index,
    int place,
    long timeMillis,
    QuoteUse use,
    ArmedTrigger latest) {
  /** What the quote does to a trigger or an order. */
  enum Turn {
    NONE,
    FILL,
    /** The price is from after its cancel or expiry. */
    LAPSE,
    /** It is from before next-price fills, and is canceled with this reason. */
    RULES_CHANGED,
    /** It is from a future that was undone, and is canceled with this reason. */
    TIME_REWOUND,
    /** The price is from after the close, and it expires with this reason. */
    CONTEST_CLOSED
  }

  /** A round in which no trigger has had its turn. */
  static Round of(HeldQuote quote, QuoteUse use, Trail trail, int place) {
    return new Round(
        quote.symbol(),
        quote.priceCents(),
        trail.moment().index(),
        place,
        trail.hasFeed() ? trail.moment().logTimeMillis() : 0,
        use,
        null);
  }

  Round after(ArmedTrigger trigger) {
    return new Round(symbol, priceCents, index, place, timeMillis, use, trigger);
  }

  /** Whether a trigger of the symbol is still to have its turn. */
  boolean awaits(ArmedTrigger trigger) {
    return trigger.index() < index
        && turnOf(trigger) != Turn.NONE
        && (latest == null || trigger.compareTo(latest) > 0);
  }

  Turn turnOf(ArmedTrigger trigger) {
    boolean isReached = use.trades() && trigger.isReachedBy(priceCents);
    ArmedTrigger.Window window = trigger.window();
    if (window == null) {
      if (use.reach() != QuoteUse.Reach.ALL) {
        return Turn.NONE;
      }
      if (use.isNextPrice()) {
        return Turn.RULES_CHANGED;
      }
      boolean staysArmed =
          !trigger.isOrder() && trigger.side() == Side.BUY && priceCents < use.minimumCents();
      return isReached && !staysArmed ? Turn.FILL : Turn.NONE;
    }
    if (window.afterMillis() > timeMillis) {
      return Turn.TIME_REWOUND;
    }
    if (use.datedMillis() > window.untilMillis()) {
      return Turn.LAPSE;
    }
    if (use.reach() == QuoteUse.Reach.AFTER_CLOSE) {
      return Turn.CONTEST_CLOSED;
    }
    return isReached && use.datedMillis() > window.afterMillis() ? Turn.FILL : Turn.NONE;
  }

  byte[] key() {
    RowEncoder key = new RowEncoder().fixed8(index).fixed4(place);
    return (timeMillis == 0 ? key : use.encodeInto(key.fixed8(timeMillis))).toBytes();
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
        keyDecoder.isAtEnd() ? QuoteUse.COURSE : QuoteUse.decode(keyDecoder),
        value.isAtEnd() ? null : ArmedTrigger.unpack(value));
  }
}
