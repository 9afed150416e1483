package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.ListTransfersRequest;
import io.rialto.proto.calls.TransferPage;
import java.util.Optional;

/** Pages through a user's transfers. */
final class ListTransfers implements CallRule.OfQuery<ListTransfersRequest> {

  @Override
  public Class<ListTransfersRequest> requestType() {
    return ListTransfersRequest.class;
  }

  @Override
  public Optional<String> fault(ListTransfersRequest request) {
    return FieldChecks.paging(request.getAfter(), request.getLimit());
  }

  @Override
  public Answer answer(ListTransfersRequest request, QueryContext context) {
    ReceiptFolder folder = ReceiptFolder.ofTransfers(context.state(), request.getUser());
    if (!folder.isOfKnownUser()) {
      return Rejections.unknownUser(request.getUser());
    }
    TransferPage.Builder page = TransferPage.newBuilder();
    if (request.getClientId().isEmpty()) {
      folder.newestFirst(
          request.getAfter(),
          receipt -> add(page, receipt, FieldChecks.pageSize(request.getLimit())));
    } else {
      folder
          .named(request.getClientId())
          .map(ReceiptFolder::transferIn)
          .ifPresent(page::addTransfers);
    }
    return CallReply.done(page.build());
  }

  private static boolean add(TransferPage.Builder page, Answer receipt, int size) {
    if (page.getTransfersCount() == size) {
      page.setNext(page.getTransfers(size - 1).getId());
      return false;
    }
    page.addTransfers(ReceiptFolder.transferIn(receipt));
    return true;
  }
}
