package io.rialto.chaos.audit;

import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Event;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Transfer;
import io.rialto.proto.trading.CommandKind;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The events that the feed must have, without cursors and log indexes. An event's figures are what
 * has changed in the replayed account since that account's last event.
 */
final class ReplayedFeed {
  /** With an empty symbol, the user's cash. */
  private record Asset(String user, String symbol) {}

  private record Balance(long free, long reserved) {
    static final Balance ZERO = new Balance(0, 0);
  }

  private final Map<Asset, Balance> published = new HashMap<>();

  /** Null if nobody wants events. */
  private Consumer<Event> consumer;

  private long logTimeMillis;

  void subscribe(Consumer<Event> consumer) {
    this.consumer = consumer;
  }

  void passTo(long millis) {
    logTimeMillis = millis;
  }

  /** Of one of the 16 commands or a trigger; it is no event unless it has changed something. */
  void command(
      ReplayedAccount account, long number, CommandKind kind, String symbol, long tradedAtCents) {
    String type = tradedAtCents > 0 ? "trade" : "reserve";
    publish(
        account,
        number,
        Event.newBuilder()
            .setType(kind == CommandKind.ADD ? "deposit" : type)
            .setUser(account.user)
            .setCommand(kind.name())
            .setSymbol(symbol)
            .setPriceCents(tradedAtCents));
  }

  /** The account is null if the user has none. */
  void order(ReplayedAccount account, long number, Order order) {
    String ofOpen =
        order.getCancelRequestedMillis() == 0 ? "order_placed" : "order_cancel_requested";
    publish(
        account,
        number,
        Event.newBuilder()
            .setType(order.getStatus().equals("open") ? ofOpen : "order_" + order.getStatus())
            .setUser(order.getUser())
            .setOrder(order)
            .setSymbol(order.getSymbol())
            .setPriceCents(order.getFillPriceCents()));
  }

  /** The account is null if the user has none. */
  void transfer(ReplayedAccount account, long number, Transfer transfer) {
    publish(
        account,
        number,
        Event.newBuilder()
            .setType(transfer.getTakenBack() ? "deposit_taken_back" : "transfer")
            .setUser(transfer.getUser())
            .setTransfer(transfer));
  }

  void action(ReplayedAccount account, long number, Action action, String symbol) {
    publish(
        account,
        number,
        Event.newBuilder()
            .setType(action.getType())
            .setUser(account.user)
            .setAction(action)
            .setSymbol(symbol));
  }

  void halt(String type, long number, Halt halt) {
    publish(
        null, number, Event.newBuilder().setType(type).setHalt(halt).setSymbol(halt.getSymbol()));
  }

  private void publish(ReplayedAccount account, long number, Event.Builder event) {
    if (consumer == null) {
      return;
    }
    Balance cash =
        account == null ? Balance.ZERO : change(account, "", account.cash, account.reserved);
    ReplayedAccount.Shares held = account == null ? null : account.shares.get(event.getSymbol());
    Balance shares =
        held == null
            ? Balance.ZERO
            : change(account, event.getSymbol(), held.outside, held.reserved);
    if (event.getCommand().isEmpty()
        || !cash.equals(Balance.ZERO)
        || !shares.equals(Balance.ZERO)) {
      consumer.accept(
          event
              .setNumber(number)
              .setTimeMillis(logTimeMillis)
              .setCashChangeCents(cash.free)
              .setReservedChangeCents(cash.reserved)
              .setSharesChange(shares.free)
              .setReservedSharesChange(shares.reserved)
              .build());
    }
  }

  private Balance change(ReplayedAccount account, String symbol, long free, long reserved) {
    Balance now = new Balance(free, reserved);
    Balance before = published.put(new Asset(account.user, symbol), now);
    return before == null ? now : new Balance(free - before.free, reserved - before.reserved);
  }
}
