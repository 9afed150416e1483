package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;

/**
 * An account's fills and resets, as far as storage format 10 has seen them. Times are log times,
 * and 0 for never.
 *
 * @param isComplete whether {@code trades} has every fill since the account was opened or reset
 */
record Activity(
    boolean isComplete, long trades, long lastTradeMillis, long resets, long resetMillis) {

  /** Of an account from an earlier format, whose row has none. */
  static final Activity UNKNOWN = new Activity(false, 0, 0, 0, 0);

  static final Activity OPENED = new Activity(true, 0, 0, 0, 0);

  Activity tradedAt(long millis) {
    return new Activity(isComplete, trades + 1, millis, resets, resetMillis);
  }

  Activity resetAt(long millis) {
    return new Activity(true, 0, 0, resets + 1, millis);
  }

  RowEncoder encodeInto(RowEncoder row) {
    return row.byte1(isComplete ? 1 : 0)
        .number(trades)
        .number(lastTradeMillis)
        .number(resets)
        .number(resetMillis);
  }

  static Activity decode(RowDecoder row) {
    return new Activity(row.byte1() == 1, row.number(), row.number(), row.number(), row.number());
  }
}
