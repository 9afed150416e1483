package io.rialto.node.machine.trading;

/** What was deposited into an account and withdrawn from it since it was opened or reset. */
record Funding(long depositedCents, long withdrawnCents) {
  private static final long SUM_CENTS_MAX = 1L << 62;

  /** With a deposit, or a withdrawal if negative. Null, for unknown, before a sum can overflow. */
  Funding with(long cents) {
    Funding next =
        new Funding(depositedCents + Math.max(0, cents), withdrawnCents + Math.max(0, -cents));
    return Math.max(next.depositedCents, next.withdrawnCents) > SUM_CENTS_MAX ? null : next;
  }

  /** As if a deposit that it counts had not been made. */
  Funding without(long cents) {
    return new Funding(depositedCents - cents, withdrawnCents);
  }

  long netCents() {
    return depositedCents - withdrawnCents;
  }
}
