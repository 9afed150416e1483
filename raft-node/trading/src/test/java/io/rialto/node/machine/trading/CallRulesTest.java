package io.rialto.node.machine.trading;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Operation;
import io.rialto.proto.testcalls.TestCallsProto;
import io.rialto.proto.testcalls.TopUpRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallRulesTest {
  private static CallRules declare(String service, List<CallRule<?>> rules) {
    return CallRules.STANDARD.with(
        TestCallsProto.getDescriptor().findServiceByName(service), rules);
  }

  @ParameterizedTest
  @CsvSource({
    "WithoutPermission, TopUp declares no permission",
    "WithoutOwner, ListUsers needs a field `user`",
    "WithAMap, TopUp may use neither maps nor floating point: counts"
  })
  void anUnsafeDeclarationIsRefused(String service, String message) {
    assertThatThrownBy(() -> declare(service, TestCallRules.RULES)).hasMessageStartingWith(message);
  }

  @Test
  void aMethodNeedsARule() {
    assertThatThrownBy(() -> declare("TestCalls", List.of()))
        .hasMessage("TopUp has no rule in CallRules");
  }

  @Test
  void aCallBeforeFormatSevenHaltsAsInTheReleases() {
    Call call = new Call("ann", 0, "rialto.testcalls.RewardRequest", ByteString.EMPTY);

    assertThatThrownBy(() -> new TradingFloor().apply(new Operation.RequestCommand("", "", call)))
        .hasMessageContaining("needs storage format 7");
  }

  @Test
  void aRuleCannotAdmitItsCallBeforeTypedCalls() {
    CallRule<TopUpRequest> early =
        new CallRule.OfCommand<>() {
          @Override
          public Class<TopUpRequest> requestType() {
            return TopUpRequest.class;
          }

          @Override
          public Feature feature() {
            return Feature.ORDER_TERMS;
          }

          @Override
          public CommandKind auditedAs(TopUpRequest request) {
            return CommandKind.ADD;
          }

          @Override
          public Answer execute(TopUpRequest request, Invocation call) {
            return Answer.done();
          }
        };

    assertThatThrownBy(() -> declare("TestCalls", List.of(early)))
        .hasMessage("TopUp declares a feature that is older than typed calls");
  }
}
