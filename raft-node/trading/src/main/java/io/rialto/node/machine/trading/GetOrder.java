package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.GetOrderRequest;

/** Shows one order. Whoever may not read it does not learn that it exists. */
final class GetOrder implements CallRule.OfQuery<GetOrderRequest> {

  @Override
  public Class<GetOrderRequest> requestType() {
    return GetOrderRequest.class;
  }

  @Override
  public Answer answer(GetOrderRequest request, QueryContext context) {
    return ReceiptFolder.findOrder(context.state(), request.getId())
        .filter(order -> context.mayRead(order.getUser()))
        .map(
            order ->
                Settlement.anticipatedOrders(context.state(), order.getUser())
                    .getOrDefault(order.getId(), order))
        .map(order -> Orders.answer(Answer.done(), order))
        .orElseGet(Orders::noSuchOrder);
  }
}
