package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.proto.calls.GetRankingRequest;
import java.util.Optional;

/** Pages through the {@link Ranking}. */
final class GetRanking implements CallRule.OfQuery<GetRankingRequest> {

  @Override
  public Class<GetRankingRequest> requestType() {
    return GetRankingRequest.class;
  }

  @Override
  public Optional<String> fault(GetRankingRequest request) {
    return FieldChecks.paging(request.getAfter(), request.getLimit());
  }

  @Override
  public Answer answer(GetRankingRequest request, QueryContext context) {
    if (!context.mayRead("")
        && !Settings.in(context.state()).getRanking().equals(Settings.EVERYONE)) {
      return Answer.rejected(
          Outcome.PERMISSION_DENIED, "the rules do not show the ranking to traders");
    }
    String after = request.getAfter();
    Ranking ranking =
        context.ranking(after.substring(0, Math.max(0, after.lastIndexOf('-')))).orElse(null);
    if (ranking == null) {
      return CallReply.rejected(
          "RANKING_EXPIRED", "this node no longer has that ranking; start from the first page");
    }
    if (after.isEmpty()) {
      context.wantPrices("", ranking.symbols());
    }
    return CallReply.done(
        ranking.page(
            LogPosition.ofId(after).map(LogPosition::place).orElse(0),
            FieldChecks.pageSize(request.getLimit())));
  }
}
