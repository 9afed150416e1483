package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.GetRulesRequest;

/** Shows the cluster's settings. */
final class GetRules implements CallRule.OfQuery<GetRulesRequest> {

  @Override
  public Class<GetRulesRequest> requestType() {
    return GetRulesRequest.class;
  }

  @Override
  public Answer answer(GetRulesRequest request, QueryContext context) {
    return CallReply.done(Settings.in(context.state()));
  }
}
