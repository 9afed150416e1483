package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * What a quote may fill, by the rules of the moment when it came. Its round keeps this, so that a
 * later change undoes no fill that reads have shown.
 *
 * @param trades false while the symbol is halted, and for a price from before a split
 * @param datedMillis the price time that next-price orders are compared with; 0 if it has none
 */
record QuoteUse(boolean trades, boolean isNextPrice, long datedMillis, long minimumCents) {
  /** Of every quote before storage format 7. */
  static final QuoteUse COURSE = new QuoteUse(true, false, 0, 0);

  RowEncoder encodeInto(RowEncoder row) {
    return row.byte1(trades ? 1 : 0)
        .byte1(isNextPrice ? 1 : 0)
        .number(datedMillis)
        .number(minimumCents);
  }

  static QuoteUse decode(RowDecoder row) {
    return new QuoteUse(row.byte1() == 1, row.byte1() == 1, row.number(), row.number());
  }
}
