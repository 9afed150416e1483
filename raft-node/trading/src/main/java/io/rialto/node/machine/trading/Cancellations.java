package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds all that has a claim on an account's cash or shares: orders, pending orders, amounts and
 * triggers.
 */
record Cancellations(
    StateReader state, OrderRules orders, PendingRules pending, StandingRules standing) {
  /** One step for each that concerns these symbols. */
  List<Runnable> of(
      Account account, Predicate<String> symbols, String reason, long number, Trail trail) {
    List<Runnable> steps = new ArrayList<>();
    for (ArmedTrigger order : OrderRules.open(state, account.user())) {
      if (symbols.test(order.symbol())) {
        steps.add(() -> orders.cancel(order, reason, trail));
      }
    }
    for (Side side : Side.values()) {
      for (PendingOrder order : account.pending(side)) {
        if (symbols.test(order.symbol())) {
          steps.add(() -> pending.expire(account, order, trail));
        }
      }
      for (StandingOrder order : account.standing(side)) {
        if (symbols.test(order.symbol())) {
          steps.add(() -> standing.cancel(account, order, number, trail));
        }
      }
    }
    return steps;
  }
}
