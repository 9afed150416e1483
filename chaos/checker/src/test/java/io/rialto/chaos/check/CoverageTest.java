package io.rialto.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Message;
import io.rialto.chaos.history.Answer;
import io.rialto.chaos.history.Call;
import io.rialto.client.sdk.CommandResult;
import io.rialto.client.sdk.Commands;
import io.rialto.machine.plugin.Contract;
import io.rialto.proto.calls.CallsProto;
import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.GetOrderRequest;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.OrderReply;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Trading's typed calls also stand in for the schema of a custom state machine. */
class CoverageTest {
  private static final Contract CONTRACT =
      Contract.of("orders", CallsProto.getDescriptor().findServiceByName("TradingCalls"));
  private static final Message PLAIN = PlaceOrderRequest.newBuilder().setSymbol("A").build();
  private static final Message PRICED =
      PlaceOrderRequest.newBuilder().setSymbol("A").setPriceCents(5).build();
  private static final String NO_WAIT =
      "no query waited or was woken: the model's nextWaitMillis asked for no wait";

  private final List<Operation> operations = new ArrayList<>();

  @Test
  void methodsThatNeverSucceededOrWereNeverCalledAreGaps() {
    calls(2, CancelOrderRequest.getDefaultInstance(), "NO_SUCH_ORDER");

    assertThat(gaps(custom(false)))
        .contains("PlaceOrder was never called", "CancelOrder never succeeded: 0 of 2 calls")
        .noneMatch(gap -> gap.contains(" with "));
  }

  @Test
  void aFieldWithWhichNoCallSucceededIsAGapOfAMethodThatDid() {
    calls(50, PLAIN, "");
    calls(200, PRICED, "CONFLICT");

    assertThat(gaps(custom(false)))
        .contains(
            "PlaceOrder with price_cents != 0 never succeeded: 0 of 200 calls",
            "PlaceOrder with shares != 0 was never called");
    assertThat(method(custom(false), "PlaceOrder").cases())
        .contains(
            new Coverage.Case(
                "price_cents != 0", new Coverage.Outcomes(200, 0, Map.of("CONFLICT", 200L), 0)))
        .as("a field that every call sets has no line")
        .noneMatch(each -> each.condition().startsWith("symbol"));
  }

  @Test
  void aLuckyGuessDoesNotCloseAGap() {
    calls(50, PLAIN, "");
    calls(198, PRICED, "CONFLICT");
    calls(1, PRICED, "");
    assertThat(gaps(custom(false)))
        .contains("PlaceOrder with price_cents != 0 hardly ever succeeded: 1 of 199 calls");

    calls(1, PRICED, "");
    assertThat(gaps(custom(false))).noneMatch(gap -> gap.contains("PlaceOrder with price_cents"));
  }

  @Test
  void aResolvedCommandCountsByItsResultAndARetriedOneHasNone() {
    Operation resolve = new Operation(0, "c", "p", new Call.Resolve(1, 1), 0);
    resolve.answer = answer(CommandResult.Kind.DONE, ResultCode.OK, "");
    Command add = Command.newBuilder().setKind(CommandKind.ADD).build();
    add(new Call.Submit(add), answer(CommandResult.Kind.UNKNOWN, ResultCode.UNAVAILABLE, ""))
        .resolvedBy(resolve);
    add(new Call.Submit(add), answer(CommandResult.Kind.RETRY, ResultCode.OVERLOADED, ""));
    add(new Call.Submit(add), answer(CommandResult.Kind.REJECTED, ResultCode.BALANCE_LIMIT, ""));
    add(new Call.Submit(add), null);

    assertThat(method(CoverageCount.ofTrading(operations, List.of()), "ADD").outcomes())
        .isEqualTo(new Coverage.Outcomes(4, 1, Map.of("BALANCE_LIMIT", 1L), 2));
  }

  @Test
  void onlyWhatTradingsLoadShouldCallIsAGap() {
    calls(1, PLAIN, "");

    Coverage coverage = CoverageCount.ofTrading(operations, List.of("BUY", "PlaceOrder"));

    assertThat(gaps(coverage)).containsExactly("BUY was never called");
    assertThat(coverage.notInLoad())
        .contains("SELL", "SetRules")
        .doesNotContain("BUY", "PlaceOrder");
  }

  @Test
  void reasonsAreBoundedAndPrintable() {
    calls(1, PLAIN, "\033[2J");
    for (int i = 0; i < 100; i++) {
      calls(1, PLAIN, "REASON_" + i);
    }

    assertThat(method(custom(false), "PlaceOrder").outcomes().rejected())
        .hasSize(CheckLimits.REASONS_MAX + 1)
        .containsEntry("RULE_FAILED", 1L)
        .containsEntry("(other)", 101L - CheckLimits.REASONS_MAX);
  }

  @Test
  void aServiceThatCanWaitNeedsAQueryThatWaitsAndIsWoken() {
    assertThat(gaps(custom(false))).doesNotContain(NO_WAIT);
    assertThat(gaps(custom(true))).contains(NO_WAIT);

    waits(QueryReply.newBuilder());
    assertThat(gaps(custom(true)))
        .contains("GetOrder never waited: 0 of 1 calls that were willing to")
        .doesNotContain(NO_WAIT);

    waits(QueryReply.newBuilder().setAwaitedAtLogIndex(4).setTimedOut(true));
    assertThat(gaps(custom(true))).contains("GetOrder was never woken: 0 of 1 waits");

    waits(QueryReply.newBuilder().setAwaitedAtLogIndex(4).setWoken(true));
    assertThat(gaps(custom(true))).noneMatch(gap -> gap.matches("GetOrder.*(waited|woken).*"));
    assertThat(method(custom(true), "GetOrder").waits()).isEqualTo(new Coverage.Waits(3, 2, 1));
  }

  @Test
  void conditionsTellEnumValuesExplicitDefaultsAndInnerFieldsApart() {
    assertThat(
            met(
                FieldDescriptorProto.newBuilder()
                    .setNumber(0)
                    .setName("a")
                    .setType(FieldDescriptorProto.Type.TYPE_BOOL)
                    .setOptions(FieldOptions.getDefaultInstance())
                    .build()))
        .containsExactly("name != \"\"", "number = 0", "type = TYPE_BOOL", "options");
    assertThat(met(FileDescriptorProto.newBuilder().addDependency("a").build()))
        .containsExactly("dependency");
    assertThat(met(OrderReply.newBuilder().setOrder(Order.newBuilder().setId("3")).build()))
        .containsExactly("order", "order.id != \"\"");
  }

  @Test
  void aGapIsAcceptedByItsNameOrByThatOfItsMethod() {
    calls(50, PLAIN, "");

    assertThat(open())
        .contains("CancelOrder", "PlaceOrder.price_cents", "PlaceOrder.shares", "waits");
    assertThat(open("PlaceOrder.shares", "waits"))
        .contains("PlaceOrder.price_cents")
        .doesNotContain("PlaceOrder.shares", "waits");
    assertThat(open("PlaceOrder"))
        .contains("CancelOrder")
        .noneMatch(name -> name.startsWith("PlaceOrder"));
    assertThat(open("CancelOrder.id", "Cancel")).contains("CancelOrder");
    assertThat(custom(true).allowing(new AllowedGaps(List.of(), true)).openGaps()).isEmpty();
  }

  @Test
  void onlyANameThatAGapCanHaveIsAccepted() {
    calls(50, PLAIN, "");
    waits(QueryReply.newBuilder());
    assertThat(open()).contains("GetOrder.waits");

    new AllowedGaps(open(), false).requireKnown(Optional.of(CONTRACT));
    new AllowedGaps(List.of("BUY", "CorrectRanking"), false).requireKnown(Optional.empty());
    assertThatThrownBy(
            () -> new AllowedGaps(List.of("Place"), false).requireKnown(Optional.of(CONTRACT)))
        .hasMessageContainingAll("--allow-gap Place names no gap", "PlaceOrder.shares");
  }

  private List<String> open(String... allowed) {
    return custom(true).allowing(new AllowedGaps(List.of(allowed), false)).openGaps().stream()
        .map(Coverage.Gap::name)
        .toList();
  }

  private static List<String> gaps(Coverage coverage) {
    return coverage.gaps().stream().map(Coverage.Gap::text).toList();
  }

  private static List<String> met(Message request) {
    return FieldCondition.of(request.getDescriptorForType()).stream()
        .filter(condition -> condition.test().test(request))
        .map(FieldCondition::text)
        .toList();
  }

  /** They succeed if the reason is empty. */
  private void calls(int count, Message request, String reason) {
    for (int i = 0; i < count; i++) {
      add(
          new Call.Submit(Commands.call("ada", request)),
          reason.isEmpty()
              ? answer(CommandResult.Kind.DONE, ResultCode.OK, "")
              : answer(CommandResult.Kind.REJECTED, ResultCode.RULE_FAILED, reason));
    }
  }

  private void waits(QueryReply.Builder reply) {
    Command carrier = Commands.call("ada", GetOrderRequest.getDefaultInstance());
    add(
        new Call.Query(carrier.getCall(), Consistency.STRICT, 100),
        new Answer.OfQuery(reply.build()));
  }

  private static Answer answer(CommandResult.Kind kind, ResultCode code, String reason) {
    Reply reply = Reply.newBuilder().setCode(code).setReason(reason).build();
    return new Answer.OfCommand(new CommandResult(kind, reply, 1, 1, 1));
  }

  private Operation add(Call call, Answer answer) {
    Operation operation = new Operation(operations.size(), "c", "p", call, 0);
    operation.answer = answer;
    operations.add(operation);
    return operation;
  }

  private Coverage custom(boolean canWait) {
    return CoverageCount.ofCustom(operations, CONTRACT, canWait);
  }

  private static Coverage.Method method(Coverage coverage, String name) {
    return coverage.methods().stream()
        .filter(each -> each.name().equals(name))
        .findAny()
        .orElseThrow();
  }
}
