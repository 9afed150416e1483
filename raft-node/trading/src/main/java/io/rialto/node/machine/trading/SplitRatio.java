package io.rialto.node.machine.trading;

import io.rialto.proto.calls.Action;
import io.rialto.proto.shape.ShapeLimits;
import java.math.BigInteger;

/** So many new shares for so many old ones. */
record SplitRatio(int newShares, int oldShares) {
  static SplitRatio of(Action split) {
    return new SplitRatio(split.getNewShares(), split.getOldShares());
  }

  /** From a {@link Listing#splitRatio} that is not empty. */
  static SplitRatio parse(String ratio) {
    int colon = ratio.indexOf(':');
    return new SplitRatio(
        Integer.parseInt(ratio.substring(0, colon)), Integer.parseInt(ratio.substring(colon + 1)));
  }

  /** The price of a new share for that of an old one, rounded half up. */
  long converted(long cents) {
    return Math.min((cents * oldShares + newShares / 2) / newShares, ShapeLimits.AMOUNT_CENTS_MAX);
  }

  /**
   * The price of a new share, for one that may be of either kind: the reading that is the smaller
   * factor away from what a new share should cost.
   */
  long ofNewShare(long cents, long expectedCents) {
    long converted = converted(cents);
    int side =
        BigInteger.valueOf(cents)
            .multiply(BigInteger.valueOf(converted))
            .compareTo(BigInteger.valueOf(expectedCents).pow(2));
    return side > 0 ? Math.min(cents, converted) : Math.max(cents, converted);
  }
}
