package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.Order;
import java.util.Optional;

/** Cancels an open order. A fill that was due has come first, as before every command. */
final class CancelOrder implements CallRule.OfCommand<CancelOrderRequest> {

  @Override
  public Class<CancelOrderRequest> requestType() {
    return CancelOrderRequest.class;
  }

  @Override
  public CommandKind auditedAs(CancelOrderRequest request) {
    return CommandKind.CANCEL_BUY;
  }

  @Override
  public boolean needsAccount() {
    return false;
  }

  @Override
  public Optional<Answer> decided(CancelOrderRequest request, Invocation call) {
    Order order = find(request, call).orElse(null);
    if (order == null) {
      return Optional.of(Orders.noSuchOrder());
    }
    return switch (order.getStatus()) {
      case Orders.OPEN -> isPending(order, call) ? repeated(order) : Optional.empty();
      case Orders.CANCELED -> repeated(order);
      case Orders.FILLED -> tooLate("ORDER_FILLED", order);
      default -> tooLate("ORDER_ENDED", order);
    };
  }

  @Override
  public Answer execute(CancelOrderRequest request, Invocation call) {
    return Orders.answer(
        Answer.done(), call.parts().orders().cancel(find(request, call).orElseThrow(), call));
  }

  /** A cancel from a future that a rewind has undone can be made again. */
  private static boolean isPending(Order order, Invocation call) {
    return order.getCancelRequestedMillis() != 0
        && order.getCancelRequestedMillis() <= call.timeMillis();
  }

  private static Optional<Answer> repeated(Order order) {
    return Optional.of(CallReply.repeated(Orders.answer(Answer.done(), order)));
  }

  private static Optional<Order> find(CancelOrderRequest request, Invocation call) {
    return ReceiptFolder.findOrder(call.parts().state(), request.getId())
        .filter(order -> order.getUser().equals(call.user()));
  }

  private static Optional<Answer> tooLate(String reason, Order order) {
    return Optional.of(
        Orders.answer(
            CallReply.rejected(
                reason, "order " + order.getId() + " is already " + order.getStatus()),
            order));
  }
}
