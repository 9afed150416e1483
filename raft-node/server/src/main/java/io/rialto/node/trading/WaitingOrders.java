package io.rialto.node.trading;

import com.google.protobuf.InvalidProtocolBufferException;
import io.rialto.node.sequencer.Waiting;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.trading.Command;
import java.util.List;

/** Reads the orders among commands that the ingress has checked. */
final class WaitingOrders {
  private static final String TYPE = PlaceOrderRequest.getDescriptor().getFullName();

  private WaitingOrders() {}

  static boolean isOrder(Command command) {
    return command != null && command.hasCall() && command.getCall().getType().equals(TYPE);
  }

  /** Whether it is an order whose client id one of the earlier commands takes. */
  static boolean repeatsClientId(Command command, List<Waiting> before) {
    if (!isOrder(command)) {
      return false;
    }
    String clientId = clientIdOf(command);
    return before.stream()
        .filter(earlier -> !earlier.isLookup())
        .map(Waiting::command)
        .anyMatch(earlier -> isOrder(earlier) && clientIdOf(earlier).equals(clientId));
  }

  private static String clientIdOf(Command order) {
    try {
      return PlaceOrderRequest.parseFrom(order.getCall().getBody()).getClientId();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a malformed order has passed the ingress", e);
    }
  }
}
