package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Outcome;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * What the {@link PositionLimit} leaves for one stock in one account.
 *
 * @param takenCents can be above the limit, if that was lowered
 * @param isCostUnknown if so there is no room, because the holding may be above the limit already
 */
record PositionRoom(String symbol, long limitCents, long takenCents, boolean isCostUnknown) {
  static final PositionRoom UNLIMITED = new PositionRoom("", Long.MAX_VALUE, 0, false);

  long cents() {
    return isCostUnknown ? 0 : Math.max(0, limitCents - takenCents);
  }

  /** After a reserve has returned. */
  PositionRoom without(long reserveCents) {
    return new PositionRoom(
        symbol, limitCents, Math.max(0, takenCents - reserveCents), isCostUnknown);
  }

  /** Of a buy that sets aside just the price of its shares. A price of 0 is none yet. */
  Optional<Answer> on(long neededCents, long priceCents) {
    return neededCents <= cents()
        ? Optional.empty()
        : Optional.of(
            rejection(neededCents, priceCents == 0 ? "" : enoughFor(cents() / priceCents)));
  }

  /** Of a buy of which {@code sharesWithin} says how many shares an amount covers. */
  Optional<Answer> on(long neededCents, LongUnaryOperator sharesWithin) {
    return neededCents <= cents()
        ? Optional.empty()
        : Optional.of(rejection(neededCents, enoughFor(sharesWithin.applyAsLong(cents()))));
  }

  private static String enoughFor(long shares) {
    return shares == 0
        ? ", too little for a share"
        : ", enough for " + shares + (shares == 1 ? " share" : " shares");
  }

  private Answer rejection(long neededCents, String fitting) {
    String left =
        isCostUnknown
            ? "the cost of the "
                + symbol
                + " shares in this account is unknown, so no more fit until all are sold"
            : "this buy needs "
                + Cents.text(neededCents)
                + ", and "
                + Cents.text(cents())
                + " is left for "
                + symbol
                + fitting;
    return Answer.rejected(
        Outcome.RULE_FAILED,
        "the limit for one stock is " + Cents.text(limitCents) + ": " + left,
        new CallReply(ByteString.EMPTY, "POSITION_LIMIT", neededCents, cents(), false));
  }
}
