package io.rialto.node.trading;

import io.rialto.node.ingress.adapter.HeapShare;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.ops.Limits;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.proto.shape.OrderTerms;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.util.List;

/** The heap that orders and triggers may take, and the commands that add them. Any thread. */
final class OrderShares {
  private OrderShares() {}

  static List<HeapShare<Command>> of(ReplicatedMachine machine) {
    return List.of(
        new HeapShare<>(
            "open orders and triggers",
            Limits.TRIGGERS_HEAP_PERCENT,
            standing -> TradingStatus.of(standing).triggerBytes(),
            command -> command.hasCall() ? mayAddOrder(machine, command) : mayArm(command),
            "cancel some, or try again later"),
        new HeapShare<>(
            "pending orders",
            Limits.PENDING_HEAP_PERCENT,
            standing -> TradingStatus.of(standing).pendingBytes(),
            command ->
                command.getKind() == CommandKind.BUY || command.getKind() == CommandKind.SELL,
            "commit or cancel some, or try again within a minute"));
  }

  private static boolean mayArm(Command command) {
    return switch (command.getKind()) {
      case SET_BUY_TRIGGER, SET_SELL_TRIGGER -> true;
      case SET_BUY_AMOUNT, SET_SELL_AMOUNT -> OrderTerms.areIn(command);
      default -> false;
    };
  }

  private static boolean mayAddOrder(ReplicatedMachine machine, Command command) {
    try (StateView view = machine.briefView()) {
      return TypedCalls.declaration(machine, command.getCall())
          .mayAddOrder(command.getCall().getBody(), command.getUser(), view);
    }
  }
}
