package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Moment;

/**
 * The quote that counts for a symbol.
 *
 * @param timeMillis the proxy's time of the reply, or the log time of its entry if that is earlier:
 *     its 60 seconds count from here
 * @param sourceTimeMillis the price source's own time of the price; 0 if it gave none
 */
record HeldQuote(
    String symbol, long priceCents, long timeMillis, String cryptokey, long sourceTimeMillis) {

  /** Whether it may still be used (trading rules, "Price"). */
  boolean isValidAt(Moment moment) {
    return !moment.isPast(timeMillis, MachineLimits.QUOTE_LIFE_MILLIS);
  }
}
