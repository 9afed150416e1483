package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;

/**
 * An order's shares and money at a price, whichever of the two its command gave.
 *
 * @param amountCents the command's amount, or what its shares are worth
 * @param rejection why there can be no such order; else null
 */
record OrderSize(long shares, long amountCents, Answer rejection) {

  static OrderSize of(Execution execution, long priceCents) {
    long shares = execution.terms().shares();
    if (shares == 0) {
      long amount = execution.amountCents();
      return new OrderSize(
          amount / priceCents,
          amount,
          amount < priceCents ? Rejections.lessThanOneShare(amount, priceCents) : null);
    }
    return shares > MachineLimits.BALANCE_MAX_CENTS / priceCents
        ? new OrderSize(0, 0, Rejections.tooValuable(shares, priceCents))
        : new OrderSize(shares, shares * priceCents, null);
  }
}
