package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.ActionPage;
import io.rialto.proto.calls.ListActionsRequest;
import java.util.Optional;

/** Pages through resets, splits and settlements. */
final class ListActions implements CallRule.OfQuery<ListActionsRequest> {

  @Override
  public Class<ListActionsRequest> requestType() {
    return ListActionsRequest.class;
  }

  @Override
  public Optional<String> fault(ListActionsRequest request) {
    return FieldChecks.paging(request.getAfter(), request.getLimit());
  }

  @Override
  public Answer answer(ListActionsRequest request, QueryContext context) {
    ActionPage.Builder page = ActionPage.newBuilder();
    int size = FieldChecks.pageSize(request.getLimit());
    ReceiptFolder.ofActions(context.state())
        .newestFirst(
            request.getAfter(),
            receipt -> {
              if (page.getActionsCount() == size) {
                page.setNext(page.getActions(size - 1).getId());
                return false;
              }
              page.addActions(ReceiptFolder.actionIn(receipt));
              return true;
            });
    return CallReply.done(page.build());
  }
}
