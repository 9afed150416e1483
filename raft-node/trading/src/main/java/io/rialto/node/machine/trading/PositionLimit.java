package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The limit for one stock: its holdings' cost plus all that its open buys hold, in any spelling.
 *
 * <p>It is asked only when cash is set aside for a buy. A fill or a commit turns at most that cash
 * into cost, and a sale or a split only lowers the cost, so nothing else can raise the sum.
 */
record PositionLimit(StateReader state, Rules rules) {
  /** Far above any limit, and safe to add a balance to. */
  private static final long SUM_CENTS_MAX = 1L << 62;

  boolean isOn() {
    return rules.getPositionLimitPercent() > 0 && Feature.POSITION_LIMIT.isIn(state);
  }

  /** Of a new order, which has its reserve at this price. */
  Optional<Answer> on(Account account, Order order, long priceCents) {
    if (!Orders.isBuy(order)) {
      return Optional.empty();
    }
    return room(account, order.getSymbol())
        .on(order.getReservedCents(), cents -> Orders.sharesWithin(order, priceCents, cents));
  }

  PositionRoom room(Account account, String symbol) {
    return room(account, symbol, Collections.emptySortedSet());
  }

  /** The same for an account in which the end of the orders with these ids is anticipated. */
  PositionRoom room(Account account, String symbol, Set<String> endedIds) {
    if (!isOn()) {
      return PositionRoom.UNLIMITED;
    }
    String stock = SymbolSpelling.canonical(symbol);
    Predicate<String> isStock = spelling -> SymbolSpelling.canonical(spelling).equals(stock);
    List<Long> parts = new ArrayList<>();
    account.forEachHolding(
        (held, holding) -> {
          if (isStock.test(held)) {
            parts.add(holding.costCents());
          }
        });
    account.pending(Side.BUY).stream()
        .filter(buy -> isStock.test(buy.symbol()))
        .forEach(buy -> parts.add(buy.amountCents()));
    account.standing(Side.BUY).stream()
        .filter(buy -> isStock.test(buy.symbol()))
        .forEach(buy -> parts.add(buy.amountCents()));
    OrderRules.open(state, account.user()).stream()
        .filter(trigger -> isStock.test(trigger.symbol()))
        .map(trigger -> OrderRules.orderOf(state, trigger))
        .filter(order -> !endedIds.contains(order.getId()))
        .forEach(order -> parts.add(order.getReservedCents()));
    return new PositionRoom(
        symbol,
        rules.getStartingCashCents() * rules.getPositionLimitPercent() / 100,
        parts.stream().reduce(0L, (sum, part) -> Math.min(SUM_CENTS_MAX, sum + part)),
        parts.contains(Holding.COST_UNKNOWN));
  }
}
