package io.rialto.chaos.audit;

import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.shape.Money;
import java.util.Locale;

/** What the log must say of an order or a transfer: command, symbol and debugMessage. */
final class ChangeText {
  private ChangeText() {}

  static String of(AuditEvent.Change logged) {
    return logged.command() + part("", logged.symbol()) + " " + logged.text();
  }

  static String of(Order order) {
    return order.getSide().toUpperCase(Locale.ROOT)
        + part("", order.getSymbol())
        + part("order=", order.getId())
        + part("status=", order.getStatus())
        + part("type=", order.getType())
        + " shares="
        + order.getShares()
        + money("price=", order.getPriceCents())
        + money("fill=", order.getFillPriceCents())
        + part("reason=", order.getReason())
        + part("clientId=", order.getClientId());
  }

  static String of(Transfer transfer) {
    return "ADD"
        + part("transfer=", transfer.getId())
        + part("status=", transfer.getStatus())
        + part("type=", transfer.getType())
        + money("amount=", transfer.getAmountCents())
        + part("reason=", transfer.getReason())
        + part("clientId=", transfer.getClientId());
  }

  private static String money(String name, long cents) {
    return cents == 0 ? "" : part(name, Money.format(cents));
  }

  private static String part(String name, String value) {
    return value.isEmpty() ? "" : " " + name + value;
  }
}
