package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.ResetAccountRequest;
import java.util.Optional;

/** Begins to empty an account, once for each client id. */
final class ResetAccount implements CallRule.OfCommand<ResetAccountRequest> {

  @Override
  public Class<ResetAccountRequest> requestType() {
    return ResetAccountRequest.class;
  }

  @Override
  public Optional<String> fault(ResetAccountRequest request) {
    return FieldChecks.clientId(request.getClientId());
  }

  @Override
  public CommandKind auditedAs(ResetAccountRequest request) {
    return CommandKind.DISPLAY_SUMMARY;
  }

  @Override
  public boolean needsAccount() {
    return false;
  }

  @Override
  public Optional<Answer> decided(ResetAccountRequest request, Invocation call) {
    return call.parts().actions().decided(terms(request, call));
  }

  @Override
  public Answer execute(ResetAccountRequest request, Invocation call) {
    return call.parts()
        .actions()
        .begin(
            terms(request, call),
            call.account() == null ? Rejections.unknownUser(call.user()) : Answer.done(),
            call);
  }

  private static Action terms(ResetAccountRequest request, Invocation call) {
    return Action.newBuilder()
        .setClientId(request.getClientId())
        .setType(Actions.RESET)
        .setUser(call.user())
        .build();
  }
}
