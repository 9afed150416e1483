package io.rialto.node.trading;

import io.rialto.node.application.HeapShare;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.Request;
import java.util.List;

/** The heap that orders and triggers may take, and the commands that add them. Any thread. */
final class OrderShares {
  private OrderShares() {}

  static List<HeapShare<Request>> of(ReplicatedMachine machine) {
    return List.of(
        new HeapShare<>(
            "open orders and triggers",
            TradingLimits.TRIGGERS_HEAP_PERCENT,
            standing -> TradingStatus.of(standing).triggerBytes(),
            request -> TradingRequest.of(request).mayAddOrder(machine),
            "cancel some, or try again later"),
        new HeapShare<>(
            "pending orders",
            TradingLimits.PENDING_HEAP_PERCENT,
            standing -> TradingStatus.of(standing).pendingBytes(),
            request -> TradingRequest.of(request).mayAddPendingOrder(),
            "commit or cancel some, or try again within a minute"));
  }
}
