package io.rialto.node.model;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** How an action or the close ends an account's orders, pending orders and amounts. */
record NaiveCancellation(Predicate<String> symbols, String reason, long number) {
  /** Returns false if none is left. */
  boolean endOne(NaiveAccount account, NaiveAudit audit) {
    Optional<StandingOrder> open = first(account.openOrders);
    open.ifPresent(order -> NaiveOrders.revoke(account, order, reason, audit));
    return open.isPresent()
        || cancelOfSide(account, account.pendingBuys, account.standingBuys.values(), audit)
        || cancelOfSide(account, account.pendingSells, account.standingSells.values(), audit);
  }

  private boolean cancelOfSide(
      NaiveAccount account,
      List<PendingOrder> pending,
      Collection<StandingOrder> amounts,
      NaiveAudit audit) {
    Optional<PendingOrder> newest =
        pending.stream()
            .filter(order -> symbols.test(order.symbol()))
            .reduce((older, newer) -> newer);
    if (newest.isPresent()) {
      NaiveSettlement.end(account, newest.get(), audit);
      return true;
    }
    Optional<StandingOrder> amount = first(amounts);
    amount.ifPresent(order -> NaiveFiring.cancel(account, order, number, audit));
    return amount.isPresent();
  }

  private Optional<StandingOrder> first(Collection<StandingOrder> orders) {
    return orders.stream().filter(order -> symbols.test(order.symbol())).findFirst();
  }
}
