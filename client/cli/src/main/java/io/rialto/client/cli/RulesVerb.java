package io.rialto.client.cli;

import io.rialto.client.sdk.CallResult;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.WhoAmIReply;
import io.rialto.proto.access.WhoAmIRequest;
import io.rialto.proto.calls.Rules;
import io.rialto.proto.calls.SetRulesRequest;
import io.rialto.proto.shape.DurationText;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code rules}. */
@Command(
    name = "rules",
    mixinStandardHelpOptions = true,
    description = "Shows and changes the cluster's trading settings.",
    subcommands = {RulesVerb.Show.class, RulesVerb.SetRules.class})
final class RulesVerb {

  private static int showRules(CallVerb verb, CallResult<Rules> result) {
    return verb.show(
        result,
        (object, rules) -> object.setAll(ResourceJson.of(rules)),
        rules ->
            List.of(
                "client id retention: "
                    + DurationText.of(Duration.ofMillis(rules.getClientIdRetentionMillis()))));
  }

  @Command(name = "show", description = "Shows the cluster's trading settings.")
  static final class Show extends CallVerb {
    @Override
    int run(RialtoClient client) {
      return showRules(this, client.trading().rules().join());
    }
  }

  @Command(
      name = "set",
      description = "Changes the cluster's trading settings. Requires the administrator role.")
  static final class SetRules extends CallVerb {
    @Option(
        names = "--client-id-retention",
        paramLabel = "TIME",
        required = true,
        description =
            "How long ended orders and transfers are kept with their client ids, 10m to 3650d.")
    private String retention;

    @Override
    int run(RialtoClient client) {
      Optional<Duration> kept = DurationText.parse(retention);
      require(kept.isPresent(), "--client-id-retention must be a time such as 12h or 30d");
      WhoAmIReply who =
          client.access().call(AccessGrpc.getWhoAmIMethod(), WhoAmIRequest.getDefaultInstance());
      if (who.getCode() != ResultCode.OK) {
        boolean isRejected =
            CommandResult.Kind.of(who.getCodeValue()) == CommandResult.Kind.REJECTED;
        Reply refusal =
            Reply.newBuilder()
                .setCodeValue(isRejected ? who.getCodeValue() : ResultCode.UNAVAILABLE_VALUE)
                .setMessage(who.getMessage())
                .build();
        return showRules(this, new CallResult<>(refusal, Optional.empty()));
      }
      SetRulesRequest request =
          SetRulesRequest.newBuilder()
              .setClientIdRetentionMillis(kept.orElseThrow().toMillis())
              .build();
      String user = who.getUser().isEmpty() ? "admin" : who.getUser();
      return showRules(this, client.trading().setRules(user, request).join());
    }
  }
}
