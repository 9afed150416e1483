package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.SetRulesRequest;
import java.util.Optional;

/** Changes the cluster's settings. */
final class SetRules implements CallRule.OfCommand<SetRulesRequest> {

  @Override
  public Class<SetRulesRequest> requestType() {
    return SetRulesRequest.class;
  }

  @Override
  public Optional<String> fault(SetRulesRequest request) {
    long millis = request.getClientIdRetentionMillis();
    return FieldChecks.unless(
        !request.hasClientIdRetentionMillis()
            || (millis >= MachineLimits.RETENTION_MILLIS_MIN
                && millis <= MachineLimits.RETENTION_MILLIS_MAX),
        "the retention of client ids must be 10 minutes to 3650 days");
  }

  @Override
  public CommandKind auditedAs(SetRulesRequest request) {
    return CommandKind.DISPLAY_SUMMARY;
  }

  @Override
  public boolean needsAccount() {
    return false;
  }

  @Override
  public Answer execute(SetRulesRequest request, Invocation call) {
    Settings settings = call.parts().settings();
    Rules.Builder next = settings.rules().toBuilder();
    if (request.hasClientIdRetentionMillis()) {
      next.setClientIdRetentionMillis(request.getClientIdRetentionMillis());
    }
    settings.set(next.build());
    return CallReply.done(settings.rules());
  }
}
