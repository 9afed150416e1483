package io.rialto.node.machine.trading;

/**
 * What a command can say since storage format 6; 0 where it does not.
 *
 * @param order of a COMMIT or CANCEL: the id of the pending order, instead of the newest
 * @param shares of a BUY, a SELL or a limit order, instead of an amount
 * @param limitCents of a SET_BUY_AMOUNT or SET_SELL_AMOUNT: the trigger, armed in the same step
 */
public record Terms(long order, long shares, long limitCents) {
  public static final Terms NONE = new Terms(0, 0, 0);

  boolean isEmpty() {
    return (order | shares | limitCents) == 0;
  }
}
