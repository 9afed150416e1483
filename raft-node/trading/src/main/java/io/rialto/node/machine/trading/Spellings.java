package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.proto.shape.SymbolSpelling;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Keeps an account's shares and orders of one stock under one spelling: the first that it used. So
 * whoever holds {@code BRK-B} can sell {@code BRK.B}. An account with several spellings from before
 * storage format 8 can still name each.
 */
record Spellings(Rows rows, SymbolSetting symbols, TriggerBook book) {
  /** The spelling that a command means. The account is null if there is none. */
  String of(Account account, String typed) {
    if (account == null
        || typed.isEmpty()
        || !symbols.isExchange()
        || !rows.has(Feature.STOCK_PRICES)
        || !account.holding(typed).isEmpty()) {
      return typed;
    }
    List<String> used = new ArrayList<>();
    account.forEachHolding((symbol, holding) -> used.add(symbol));
    for (Side side : Side.values()) {
      account.standing(side).forEach(order -> used.add(order.symbol()));
    }
    account.pending(Side.BUY).forEach(order -> used.add(order.symbol()));
    String stock = SymbolSpelling.canonical(typed);
    Predicate<String> isOtherStock = symbol -> !SymbolSpelling.canonical(symbol).equals(stock);
    used.removeIf(isOtherStock);
    // Reading the account's orders is slow, and needless if they can only confirm the typed
    // spelling.
    if (book.spellingsOf(typed).stream()
        .anyMatch(armed -> !used.isEmpty() || !armed.equals(typed))) {
      OrderRules.open(rows, account.user()).forEach(order -> used.add(order.symbol()));
      used.removeIf(isOtherStock);
    }

    return used.isEmpty() || used.contains(typed) ? typed : used.get(0);
  }

  /** A QUOTE concerns no shares, and is answered as it was asked. */
  Command of(Account account, Command command) {
    String symbol =
        command.kind() == CommandKind.QUOTE ? command.symbol() : of(account, command.symbol());
    return symbol.equals(command.symbol())
        ? command
        : new Command(
            command.kind(),
            command.user(),
            symbol,
            command.amountCents(),
            command.filename(),
            command.number(),
            command.terms());
  }
}
