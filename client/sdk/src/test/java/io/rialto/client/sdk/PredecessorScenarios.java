package io.rialto.client.sdk;

import static io.rialto.client.sdk.ScenarioNode.USER;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.client.scripted.ScriptedNode;
import io.rialto.client.sdk.CommandResult.Kind;
import io.rialto.client.sdk.ScenarioCall.Caller;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.List;

/** The scenarios of {@link ScenariosTest} that follow an unknown outcome which nobody resolves. */
final class PredecessorScenarios {

  private static final Reply OVER_QUOTA =
      Reply.newBuilder()
          .setCode(ResultCode.OVERLOADED)
          .setMessage("keep 131072 replies; raise lowest_unanswered, or end sessions")
          .build();

  private final ScenarioNode node;
  private final Caller caller;
  private final RialtoClient other;

  PredecessorScenarios(ScenarioNode node, VirtualClients virtual) {
    ClientOptions options = ClientOptions.of(List.of(node.endpoint())).withToken(node.newToken());
    this.node = node;
    this.caller = new Caller(virtual.connect(options), node.endpoint());
    this.other = virtual.connect(options);
  }

  private CommandResult delayCommandOf(String user) {
    node.scripted.script = command -> ScriptedNode.IGNORE;
    CommandResult unknown = caller.client().add(user, 1);
    assertThat(unknown.kind()).isEqualTo(Kind.UNKNOWN);
    node.scripted.script = command -> ScriptedNode.APPLY;
    return unknown;
  }

  private ResultCode deliverDelayed() {
    return node.log.apply(node.scripted.received().get(0)).getCode();
  }

  String latePredecessor(ScenarioCall call) {
    delayCommandOf(USER);
    String outcome = call.make(caller);
    assertThat(deliverDelayed()).isEqualTo(ResultCode.CANCELLED);
    return outcome;
  }

  String unresolvedPredecessor(ScenarioCall call) {
    delayCommandOf(USER);
    node.keepSilent(ScenarioCall.RESOLVE);
    assertThat(call.make(caller)).isEqualTo("retry");
    assertThat(call.make(caller, "bob")).isEqualTo("done");
    return call.make(caller);
  }

  String appliedPredecessor(ScenarioCall call) {
    CommandResult unknown = delayCommandOf(USER);
    assertThat(deliverDelayed()).isEqualTo(ResultCode.OK);
    String outcome = call.make(caller);
    caller.client().close();
    assertThat(node.scripted.received())
        .allMatch(sent -> sent.getLowestUnanswered() == unknown.sequence());
    assertThat(other.resolve(unknown.session(), unknown.sequence()).join().kind())
        .isEqualTo(Kind.DONE);
    return outcome;
  }

  String expiredPredecessor(ScenarioCall call) {
    delayCommandOf(USER);
    node.log.endSessions();
    return call.make(caller);
  }

  String loggedOutPredecessor(ScenarioCall call) {
    delayCommandOf(USER);
    node.expireTokens();
    return call.make(caller);
  }

  String replyQuota(ScenarioCall call) {
    long unknown = delayCommandOf("bob").sequence();
    node.scripted.script =
        command ->
            command.getLowestUnanswered() > unknown
                ? ScriptedNode.APPLY
                : ScriptedNode.answer(OVER_QUOTA.toBuilder());
    return call.make(caller);
  }

  String replyQuotaOnResolve(ScenarioCall call) {
    long unknown = delayCommandOf(USER).sequence();
    node.scripted.refusal = () -> OVER_QUOTA;
    String outcome = call.make(caller);
    assertThat(node.log.applied()).last().matches(sent -> sent.getLowestUnanswered() > unknown);
    return outcome;
  }
}
