package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import java.math.BigInteger;

/**
 * A user's shares of one symbol.
 *
 * @param shares outside the reserve
 * @param reserved set aside by SET_SELL_TRIGGER
 * @param held the part of {@code shares} that pending sells hold
 * @param costCents what all of them have cost, by the average cost method, or {@link #COST_UNKNOWN}
 */
record Holding(long shares, long reserved, long held, long costCents) {
  /** Some of the shares were bought before storage format 6, or cost more than a balance holds. */
  static final long COST_UNKNOWN = -1;

  static final Holding NONE = new Holding(0, 0, 0, COST_UNKNOWN);

  /** Halts the machine on a balance that no rule can lead to. */
  Holding {
    boolean sound = reserved >= 0 && held >= 0 && held <= shares;
    if (!sound || shares > MachineLimits.SHARES_MAX - reserved) {
      throw new IllegalStateException(
          "shares " + shares + ", reserved " + reserved + ", held " + held);
    }
  }

  long available() {
    return shares - held;
  }

  long total() {
    return shares + reserved;
  }

  boolean isEmpty() {
    return shares == 0 && reserved == 0;
  }

  /** Whether the cap on shares has room for so many more. */
  boolean hasRoomFor(long more) {
    return more <= MachineLimits.SHARES_MAX - total();
  }

  /**
   * With shares that were bought.
   *
   * @param tracksCost whether a new holding gets a cost
   */
  Holding plus(long more, long paidCents, boolean tracksCost) {
    long before = isEmpty() && tracksCost ? 0 : costCents;
    boolean isKnown =
        before != COST_UNKNOWN && before + paidCents <= MachineLimits.BALANCE_MAX_CENTS;
    return new Holding(shares + more, reserved, held, isKnown ? before + paidCents : COST_UNKNOWN);
  }

  Holding hold(long count) {
    return new Holding(shares, reserved, held + count, costCents);
  }

  Holding release(long count) {
    return new Holding(shares, reserved, held - count, costCents);
  }

  Holding reserve(long count) {
    return new Holding(shares - count, reserved + count, held, costCents);
  }

  Holding unreserve(long count) {
    return new Holding(shares + count, reserved - count, held, costCents);
  }

  Holding sellHeld(long count) {
    return new Holding(shares - count, reserved, held - count, costWithout(count));
  }

  Holding sellReserved(long count) {
    return new Holding(shares, reserved - count, held, costWithout(count));
  }

  /** A sale takes its part of the cost away, rounded down. */
  private long costWithout(long sold) {
    if (costCents == COST_UNKNOWN) {
      return COST_UNKNOWN;
    }
    BigInteger part = BigInteger.valueOf(costCents).multiply(BigInteger.valueOf(sold));
    return costCents - part.divide(BigInteger.valueOf(total())).longValueExact();
  }

  byte[] encode() {
    RowEncoder row = new RowEncoder();
    return (costCents == COST_UNKNOWN ? withoutCost(row) : encodeInto(row)).toBytes();
  }

  RowEncoder encodeInto(RowEncoder encoder) {
    return withoutCost(encoder).number(costCents + 1);
  }

  private RowEncoder withoutCost(RowEncoder encoder) {
    return encoder.number(shares).number(reserved).number(held);
  }

  static Holding decode(byte[] row) {
    RowDecoder decoder = new RowDecoder(row);
    Holding holding = decodeFrom(decoder);
    decoder.end();
    return holding;
  }

  static Holding decodeFrom(RowDecoder decoder) {
    return new Holding(
        decoder.number(),
        decoder.number(),
        decoder.number(),
        decoder.isAtEnd() ? COST_UNKNOWN : decoder.number() - 1);
  }
}
