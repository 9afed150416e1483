package io.rialto.chaos.audit;

import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.shape.Money;
import java.util.Locale;

/** What the log must say of an order or a transfer: command, symbol and debugMessage. */
final class ChangeText {
  static final String ADJUSTMENT = "adjustment";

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
        + part("fills=", order.getNextPrice() ? "next-price" : "")
        + time("until=", order.getFillsUntilMillis())
        + time("cancelRequested=", order.getCancelRequestedMillis())
        + time("priceTime=", order.getFillPriceTimeMillis())
        + part("reason=", order.getReason())
        + part("clientId=", order.getClientId());
  }

  static String of(Transfer transfer) {
    return "ADD"
        + part("transfer=", transfer.getId())
        + part("status=", transfer.getTakenBack() ? "taken-back" : transfer.getStatus())
        + part("type=", transfer.getType())
        + money("amount=", transfer.getAmountCents())
        + part("reason=", transfer.getReason())
        + part("clientId=", transfer.getClientId());
  }

  static String of(AuditEvent.Intervention logged) {
    return (logged.user().isEmpty() ? "" : ADJUSTMENT + part("", logged.symbol()) + " ")
        + logged.text();
  }

  static String of(String type, Halt halt) {
    return type
        + "="
        + halt.getSymbol()
        + part("reason=", halt.getReason())
        + money("from=", halt.getFromPriceCents())
        + money("to=", halt.getToPriceCents());
  }

  static String of(Action action, String symbol, long sharesChange) {
    return ADJUSTMENT
        + part("", symbol)
        + part("type=", action.getType())
        + part(
            "ratio=",
            action.getNewShares() == 0 ? "" : action.getNewShares() + ":" + action.getOldShares())
        + money("price=", action.getCashPriceCents())
        + " sharesChange="
        + sharesChange
        + part("clientId=", action.getClientId()).stripTrailing();
  }

  private static String time(String name, long millis) {
    return millis == 0 ? "" : " " + name + millis;
  }

  private static String money(String name, long cents) {
    return cents == 0 ? "" : part(name, Money.format(cents));
  }

  private static String part(String name, String value) {
    return value.isEmpty() ? "" : " " + name + value;
  }
}
