package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * A trigger in the book. Triggers of one symbol sort in the trading rules' firing order: buys,
 * highest trigger first, then sells, lowest first; ties by the last arming.
 *
 * @param index log index of the last arming, and {@code place} its place in that entry
 * @param number transaction number of the command that armed it
 * @param expiresMillis of an order: its last millisecond, or {@link #NEVER}; 0 for a trigger of the
 *     16 commands
 * @param window of a next-price order; else null
 */
record ArmedTrigger(
    String symbol,
    Side side,
    long triggerCents,
    long index,
    int place,
    String user,
    long number,
    long expiresMillis,
    Window window)
    implements Comparable<ArmedTrigger> {

  /** An entry has fewer places, as a rule. */
  private static final int PLACE_BITS = 13;

  static final long NEVER = Long.MAX_VALUE;

  /**
   * The price times that can fill an order; {@code untilMillis} is inclusive, or {@link #NEVER}.
   */
  record Window(long afterMillis, long untilMillis) {}

  /** One of SET_BUY_TRIGGER or SET_SELL_TRIGGER. */
  ArmedTrigger(
      String symbol,
      Side side,
      long triggerCents,
      long index,
      int place,
      String user,
      long number) {
    this(symbol, side, triggerCents, index, place, user, number, 0, null);
  }

  boolean isOrder() {
    return expiresMillis != 0;
  }

  boolean expiresBefore(long millis) {
    return isOrder() && expiresMillis < millis;
  }

  LogPosition position() {
    return new LogPosition(index, place);
  }

  @Override
  public int compareTo(ArmedTrigger other) {
    int order = symbol.compareTo(other.symbol);
    if (order == 0) {
      order = side.compareTo(other.side);
    }
    if (order == 0) {
      order = Long.compare(priceOrder(), other.priceOrder());
    }
    if (order == 0) {
      order = Long.compare(index, other.index);
    }
    return order == 0 ? Integer.compare(place, other.place) : order;
  }

  /** Grows from the trigger that fires first to the one that fires last. */
  long priceOrder() {
    return orderOf(side, triggerCents);
  }

  /** The place in the log alone tells triggers apart. */
  @Override
  public int hashCode() {
    return Long.hashCode(index << PLACE_BITS | place);
  }

  /** Whether a quote at this price reaches the trigger. */
  boolean isReachedBy(long priceCents) {
    return switch (side) {
      case BUY -> priceCents <= triggerCents;
      case SELL -> priceCents >= triggerCents;
    };
  }

  byte[] encode() {
    RowEncoder row = new RowEncoder().text(user).number(number);
    if (isOrder()) {
      row.number(expiresMillis);
    }
    return (window == null ? row : row.number(window.afterMillis)).toBytes();
  }

  /** Writes its key and its row. */
  RowEncoder pack(RowEncoder to) {
    return to.block(TradingKeys.trigger(this)).block(encode());
  }

  static ArmedTrigger unpack(RowDecoder packed) {
    return decode(packed.block(), packed.block());
  }

  static ArmedTrigger decode(byte[] key, byte[] row) {
    RowDecoder keyDecoder = new RowDecoder(key);
    RowDecoder value = new RowDecoder(row);
    String symbol = keyDecoder.textToZero();
    Side side = Side.of(keyDecoder.byte1());
    ArmedTrigger trigger =
        new ArmedTrigger(
            symbol,
            side,
            orderOf(side, keyDecoder.fixed8()),
            keyDecoder.fixed8(),
            keyDecoder.fixed4(),
            value.text(),
            value.number(),
            value.isAtEnd() ? 0 : value.number(),
            value.isAtEnd() ? null : new Window(value.number(), keyDecoder.fixed8()));
    keyDecoder.end();
    value.end();
    return trigger;
  }

  /** Its own inverse. */
  private static long orderOf(Side side, long value) {
    return switch (side) {
      case BUY -> Long.MAX_VALUE - value;
      case SELL -> value;
    };
  }
}
