package io.rialto.node.model;

import io.rialto.node.machine.trading.Call;
import io.rialto.proto.calls.Order;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** Random typed commands, with client ids that collide and cancels of real orders. */
final class RandomCalls {
  final RandomCommands commands;
  long now = 1_790_000_000_000L;

  private final Random random;
  private final Function<String, List<Order>> ordersOf;
  private String user;

  RandomCalls(Random random, RandomCommands commands, Function<String, List<Order>> ordersOf) {
    this.random = random;
    this.commands = commands;
    this.ordersOf = ordersOf;
  }

  /** Most of them place or cancel an order. */
  Call next(String forUser, long number) {
    user = forUser;
    int any = random.nextInt(NaiveCalls.ALL.size());
    NaiveCalls.Model<?> model = NaiveCalls.ALL.get(of(0, 0, 0, 1, random.nextInt(3), any, any));
    return new Call(user, number, model.type(), model.sample().apply(this).toByteString());
  }

  String clientId() {
    return "c" + random.nextInt(400);
  }

  String orderId() {
    List<Order> orders = ordersOf.apply(of(user, user, commands.user()));
    if (random.nextInt(4) > 0) {
      orders = orders.stream().filter(order -> order.getStatus().equals("open")).toList();
    }
    return orders.isEmpty()
        ? "1-1-1"
        : orders.get(random.nextInt(Math.min(4, orders.size()))).getId();
  }

  @SafeVarargs
  final <T> T of(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
