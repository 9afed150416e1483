package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Result;
import java.util.List;

/**
 * One user's account for reading: lists sorted by symbol, pending orders and transactions newest
 * first, empty holdings left out. Money in cents, times in milliseconds.
 */
public record Summary(
    String user,
    long cashCents,
    long availableCents,
    long reservedCents,
    List<HoldingLine> holdings,
    List<PendingLine> pendingBuys,
    List<PendingLine> pendingSells,
    List<StandingLine> buyTriggers,
    List<StandingLine> sellTriggers,
    List<TransactionLine> transactions)
    implements Body.OfUser {

  /** The one that goes with a result; null if none does. */
  public static Summary in(Result result) {
    return result.shown() instanceof Summary summary ? summary : null;
  }

  /** {@code costCents} is negative if it is not known. */
  public record HoldingLine(
      String symbol, long shares, long available, long reserved, long costCents) {
    /** Without a cost. */
    public HoldingLine(String symbol, long shares, long available, long reserved) {
      this(symbol, shares, available, reserved, Holding.COST_UNKNOWN);
    }
  }

  public record PendingLine(
      String symbol,
      long shares,
      long priceCents,
      long amountCents,
      long expiresAtMillis,
      long order) {
    /** Without an id. */
    public PendingLine(
        String symbol, long shares, long priceCents, long amountCents, long expiresAtMillis) {
      this(symbol, shares, priceCents, amountCents, expiresAtMillis, 0);
    }
  }

  /** {@code triggerCents} and {@code shares} are 0 while only the amount is set. */
  public record StandingLine(String symbol, long amountCents, long triggerCents, long shares) {}

  /** {@code shares} is 0 unless the command was given in shares, in format 7 or later. */
  public record TransactionLine(
      long index,
      long logTimeMillis,
      long number,
      CommandKind kind,
      String symbol,
      long amountCents,
      Outcome outcome,
      long shares) {
    public TransactionLine(
        long index,
        long logTimeMillis,
        long number,
        CommandKind kind,
        String symbol,
        long amountCents,
        Outcome outcome) {
      this(index, logTimeMillis, number, kind, symbol, amountCents, outcome, 0);
    }
  }
}
