package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.ListOrdersRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderPage;
import java.util.Map;
import java.util.Optional;

/**
 * Pages through a user's orders. Only open ones have an index, so other filters read past the rest.
 */
final class ListOrders implements CallRule.OfQuery<ListOrdersRequest> {

  @Override
  public Class<ListOrdersRequest> requestType() {
    return ListOrdersRequest.class;
  }

  @Override
  public Optional<String> fault(ListOrdersRequest request) {
    return FieldChecks.paging(request.getAfter(), request.getLimit())
        .or(
            () ->
                request.getStatus().isEmpty()
                    ? Optional.empty()
                    : FieldChecks.oneOf("status", request.getStatus(), Orders.STATUSES));
  }

  @Override
  public Answer answer(ListOrdersRequest request, QueryContext context) {
    ReceiptFolder folder = ReceiptFolder.ofOrders(context.state(), request.getUser());
    if (!folder.isOfKnownUser()) {
      return Rejections.unknownUser(request.getUser());
    }
    Pager pager =
        new Pager(request, Settlement.anticipatedOrders(context.state(), request.getUser()));
    if (!request.getClientId().isEmpty()) {
      folder.named(request.getClientId()).ifPresent(pager::take);
    } else if (request.getStatus().equals(Orders.OPEN)) {
      folder.openOrders(request.getAfter(), trigger -> pager.take(folder.at(trigger.position())));
    } else {
      folder.newestFirst(request.getAfter(), pager::take);
    }
    return CallReply.done(pager.page.build());
  }

  private static final class Pager {
    private final OrderPage.Builder page = OrderPage.newBuilder();
    private final ListOrdersRequest request;
    private final Map<String, Order> anticipated;
    private String lastId = "";
    private int read;

    Pager(ListOrdersRequest request, Map<String, Order> anticipated) {
      this.request = request;
      this.anticipated = anticipated;
    }

    boolean take(Answer receipt) {
      if (page.getOrdersCount() == FieldChecks.pageSize(request.getLimit())
          || read++ == MachineLimits.PAGE_ORDERS_READ_MAX) {
        page.setNext(lastId);
        return false;
      }
      Order stored = ReceiptFolder.orderIn(receipt);
      lastId = stored.getId();
      Order order = anticipated.getOrDefault(lastId, stored);
      if (request.getStatus().isEmpty() || request.getStatus().equals(order.getStatus())) {
        page.addOrders(order);
      }
      return true;
    }
  }
}
