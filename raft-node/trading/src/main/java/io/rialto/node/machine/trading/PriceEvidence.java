package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * What tells whether a stock's final price is that of the close. A time is 0 until it is known.
 *
 * @param knownMillis the newest price time up to the close, also of lookups
 * @param filledMillis what that was when an order last filled
 * @param fetchedMillis the last fetch that brought the closing's price
 * @param lagMillis the feed is no later than this, since it has given a price of this age
 * @param isOvertaken whether a fetch has brought a price from after the close
 * @param awaitsFirstTurn whether it was held when the closing began, and has not been fetched
 */
record PriceEvidence(
    long knownMillis,
    long filledMillis,
    long fetchedMillis,
    long lagMillis,
    boolean isOvertaken,
    boolean awaitsFirstTurn) {
  /** Under the {@link DailyPriceChoice}. It is not stored. */
  static final PriceEvidence NONE = new PriceEvidence(0, 0, 0, Long.MAX_VALUE, false, false);

  PriceEvidence awaitingFirstTurn() {
    return new PriceEvidence(
        knownMillis, filledMillis, fetchedMillis, lagMillis, isOvertaken, true);
  }

  PriceEvidence knowing(HeldQuote quote, long closeMillis) {
    return quote == null || quote.isAhead() || quote.priceTimeMillis() > closeMillis
        ? this
        : new PriceEvidence(
            Math.max(knownMillis, quote.priceTimeMillis()),
            filledMillis,
            fetchedMillis,
            lagMillis,
            isOvertaken,
            awaitsFirstTurn);
  }

  PriceEvidence filled() {
    return new PriceEvidence(
        knownMillis, knownMillis, fetchedMillis, lagMillis, isOvertaken, awaitsFirstTurn);
  }

  PriceEvidence fetched(HeldQuote quote, long closeMillis) {
    boolean isLater = quote.priceTimeMillis() > closeMillis;
    return new PriceEvidence(
        knownMillis,
        filledMillis,
        isLater || isOvertaken ? fetchedMillis : quote.timeMillis(),
        Math.min(lagMillis, quote.timeMillis() - quote.priceTimeMillis()),
        isOvertaken || isLater,
        false);
  }

  /** Up to this time, the feed had no newer price than the closing's. */
  long confirmedMillis(long sourceDelayMillis) {
    return fetchedMillis - Math.min(lagMillis, sourceDelayMillis);
  }

  RowEncoder encodeInto(RowEncoder row) {
    return equals(NONE)
        ? row
        : row.number(knownMillis)
            .number(filledMillis)
            .number(fetchedMillis)
            .number(lagMillis)
            .byte1(isOvertaken ? 1 : 0)
            .byte1(awaitsFirstTurn ? 1 : 0);
  }

  static PriceEvidence decode(RowDecoder row) {
    return row.isAtEnd()
        ? NONE
        : new PriceEvidence(
            row.number(),
            row.number(),
            row.number(),
            row.number(),
            row.byte1() == 1,
            row.byte1() == 1);
  }
}
