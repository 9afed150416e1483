package io.rialto.client.cli;

import io.rialto.proto.shape.Money;
import io.rialto.proto.trading.PendingOrder;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.StandingOrder;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.Transaction;
import java.util.List;
import java.util.Locale;

/**
 * A user's account for people. Cash and shares include reserves, as in the console. Parts that are
 * empty are left out.
 */
final class SummaryText {

  private final Console console;

  SummaryText(Console console) {
    this.console = console;
  }

  void print(Summary summary, long logIndex, long logTimeMillis) {
    console.print(
        summary.getUser()
            + "  "
            + console.faint("log index " + logIndex + ", " + Moments.dateTime(logTimeMillis)));
    console.print(
        String.format(
            Locale.ROOT,
            "  %-10s %16s   available %s, reserved %s",
            "cash",
            Money.format(summary.getCashCents() + summary.getReservedCents()),
            Money.format(summary.getAvailableCents()),
            Money.format(summary.getReservedCents())));
    summary
        .getHoldingsList()
        .forEach(
            holding ->
                console.print(
                    String.format(
                        Locale.ROOT,
                        "  %-10s %16d   available %d, reserved %d%s",
                        holding.getSymbol(),
                        holding.getShares() + holding.getReserved(),
                        holding.getAvailable(),
                        holding.getReserved(),
                        holding.hasCostCents()
                            ? ", cost " + Money.format(holding.getCostCents())
                            : "")));
    printOrders("pending buys", summary.getPendingBuysList());
    printOrders("pending sells", summary.getPendingSellsList());
    printTriggers("to buy", "or less", summary.getBuyTriggersList());
    printTriggers("to sell", "or more", summary.getSellTriggersList());
    printTransactions(summary.getTransactionsList());
  }

  private void printOrders(String heading, List<PendingOrder> orders) {
    if (!orders.isEmpty()) {
      console.print("  " + heading);
    }
    for (PendingOrder order : orders) {
      console.print(
          String.format(
              Locale.ROOT,
              "    %-8s %16d   at %s = %s, until %s%s",
              order.getSymbol(),
              order.getShares(),
              Money.format(order.getPriceCents()),
              Money.format(order.getAmountCents()),
              Moments.time(order.getExpiresAtMillis()),
              order.getOrder() == 0 ? "" : ", order " + order.getOrder()));
    }
  }

  private void printTriggers(String heading, String side, List<StandingOrder> orders) {
    if (!orders.isEmpty()) {
      console.print("  " + heading);
    }
    for (StandingOrder order : orders) {
      String trigger =
          order.hasTriggerCents()
              ? "at " + Money.format(order.getTriggerCents()) + " " + side
              : "no trigger yet";
      String shares = order.getShares() == 0 ? "" : ", " + order.getShares() + " shares";
      console.print(
          String.format(
              Locale.ROOT,
              "    %-8s %16s   %s%s",
              order.getSymbol(),
              Money.format(order.getAmountCents()),
              trigger,
              shares));
    }
  }

  private static String size(Transaction command) {
    if (command.getShares() != 0) {
      return command.getShares() + (command.getShares() == 1 ? " share" : " shares");
    }
    return command.getAmountCents() == 0 ? "" : Money.format(command.getAmountCents());
  }

  private void printTransactions(List<Transaction> transactions) {
    if (!transactions.isEmpty()) {
      console.print("  latest commands");
    }
    for (Transaction each : transactions) {
      String amount = size(each);
      String result = each.getResult() == ResultCode.OK ? "" : console.bad(each.getResult().name());
      String line =
          String.format(
              Locale.ROOT,
              "    %s  %-16s %-8s %16s  %s",
              Moments.time(each.getLogTimeMillis()),
              each.getCommand(),
              each.getSymbol(),
              amount,
              result);
      console.print(line.stripTrailing());
    }
  }
}
