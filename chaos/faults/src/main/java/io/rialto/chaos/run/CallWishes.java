package io.rialto.chaos.run;

import io.rialto.chaos.audit.TypedCalls;
import io.rialto.client.sdk.Commands;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.Summary;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Orders, cancels and transfers, some with a used client id. Used by the workload's one thread. */
final class CallWishes {
  private static final List<String> TYPES = List.of("market", "limit", "limit", "stop");
  private static final int TRANSFER_CENTS_MAX = 500_000;

  private final Random random;
  private final List<Command> sent = new ArrayList<>();
  private final List<Command> cancels = new ArrayList<>();
  private long lastId;
  private long logTimeMillis;

  CallWishes(Random random) {
    this.random = random;
  }

  /**
   * A new call of this user, or a repeat or a cancel of anybody's.
   *
   * @param account the user's as it was last read
   */
  Command next(String user, Summary account, String symbol) {
    int choice = random.nextInt(10);
    if (choice < 2 && !sent.isEmpty()) {
      return any(sent);
    }
    if (choice < 4 && !cancels.isEmpty()) {
      return any(cancels);
    }
    // Drawn from a growing range, so that now and then other content has the same id.
    String clientId = "c" + random.nextLong(2 + ++lastId / 10);
    Command command =
        Commands.call(user, choice < 8 ? order(clientId, account, symbol) : transfer(clientId));
    keep(sent, command);
    return command;
  }

  private PlaceOrderRequest order(String clientId, Summary account, String symbol) {
    boolean sells = account.getHoldingsCount() > 0 && random.nextBoolean();
    String type = any(TYPES);
    return PlaceOrderRequest.newBuilder()
        .setClientId(clientId)
        .setSymbol(sells ? any(account.getHoldingsList()).getSymbol() : symbol)
        .setSide(sells ? "sell" : "buy")
        .setShares(1 + random.nextLong(RunLimits.SHARES_MAX))
        .setType(type)
        .setPriceCents(type.equals("market") ? 0 : any(RunLimits.TRIGGER_PRICES))
        .setExpiresMillis(
            random.nextBoolean()
                ? 0
                : logTimeMillis + random.nextLong(RunLimits.ORDER_LIFE_MAX.toMillis()))
        .build();
  }

  private MakeTransferRequest transfer(String clientId) {
    return MakeTransferRequest.newBuilder()
        .setClientId(clientId)
        .setType(random.nextBoolean() ? "deposit" : "withdrawal")
        .setAmountCents(1 + random.nextLong(TRANSFER_CENTS_MAX))
        .build();
  }

  void heard(Command command, Reply reply) {
    logTimeMillis = Math.max(logTimeMillis, reply.getLogTimeMillis());
    if (TypedCalls.is(command.getCall(), PlaceOrderRequest.getDefaultInstance())) {
      Order order = TypedCalls.parse(OrderReply.parser(), reply.getBody()).getOrder();
      if (order.getStatus().equals("open")) {
        keep(
            cancels,
            Commands.call(
                command.getUser(), CancelOrderRequest.newBuilder().setId(order.getId()).build()));
      }
    }
  }

  static boolean hasClientId(Command command) {
    return TypedCalls.is(command.getCall(), PlaceOrderRequest.getDefaultInstance())
        || TypedCalls.is(command.getCall(), MakeTransferRequest.getDefaultInstance());
  }

  private void keep(List<Command> kept, Command command) {
    if (kept.size() < RunLimits.CALLS_KEPT) {
      kept.add(command);
    } else {
      kept.set(random.nextInt(kept.size()), command);
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
