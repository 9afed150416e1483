package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.HaltPage;
import io.rialto.proto.calls.ListHaltsRequest;
import io.rialto.proto.shape.ShapeLimits;
import java.util.Optional;

/** Pages through the symbols that do not trade. */
final class ListHalts implements CallRule.OfQuery<ListHaltsRequest> {

  @Override
  public Class<ListHaltsRequest> requestType() {
    return ListHaltsRequest.class;
  }

  @Override
  public Optional<String> fault(ListHaltsRequest request) {
    return FieldChecks.limit(request.getLimit())
        .or(
            () ->
                FieldChecks.unless(
                    request.getAfter().length() <= ShapeLimits.EXCHANGE_SYMBOL_LENGTH_MAX,
                    "after must be the value of next in an earlier page"));
  }

  @Override
  public Answer answer(ListHaltsRequest request, QueryContext context) {
    HaltPage.Builder page = HaltPage.newBuilder();
    int size = FieldChecks.pageSize(request.getLimit());
    new Listings(context.state())
        .halts(
            request.getAfter(),
            halt -> {
              if (page.getHaltsCount() == size) {
                page.setNext(page.getHalts(size - 1).getSymbol());
                return false;
              }
              page.addHalts(halt);
              return true;
            });
    return CallReply.done(page.build());
  }
}
