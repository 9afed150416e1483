package io.rialto.node.machine.trading;

import io.rialto.proto.calls.Action;
import java.math.BigInteger;

/** What an action leaves of a holding, and what it pays for the rest. */
record Conversion(Holding holding, long cents) {
  static Conversion of(Holding before, Action action) {
    if (!action.getType().equals(Actions.SPLIT)) {
      return new Conversion(Holding.NONE, scaled(before.total(), action.getCashPriceCents(), 1));
    }
    // A new share has as many parts as the ratio has old shares.
    long parts = before.total() * action.getNewShares();
    long shares = Math.min(parts / action.getOldShares(), MachineLimits.SHARES_MAX);
    long soldParts = parts - shares * action.getOldShares();
    long cost = before.costCents();
    return new Conversion(
        new Holding(
            shares,
            0,
            0,
            cost == Holding.COST_UNKNOWN ? cost : cost - scaled(cost, soldParts, parts)),
        scaled(soldParts, action.getCashPriceCents(), action.getOldShares()));
  }

  /** Rounded down, and at most the largest long. */
  private static long scaled(long value, long times, long over) {
    return BigInteger.valueOf(value)
        .multiply(BigInteger.valueOf(times))
        .divide(BigInteger.valueOf(over))
        .min(BigInteger.valueOf(Long.MAX_VALUE))
        .longValueExact();
  }
}
