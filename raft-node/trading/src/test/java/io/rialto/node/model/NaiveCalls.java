package io.rialto.node.model;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.rialto.machine.Messages;
import io.rialto.node.machine.chassis.Body;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.CallReply;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.Figures;
import io.rialto.proto.calls.Permission;
import io.rialto.proto.testcalls.Cash;
import io.rialto.proto.testcalls.RewardRequest;
import io.rialto.proto.testcalls.TopUpRequest;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The reference model of typed commands. One is made for each call. */
record NaiveCalls(NaiveAccount account, NaiveAudit audit, long number) {
  /** Every typed command, the test-only ones too. */
  static final List<Model<?>> ALL =
      List.of(
          new Model<>(
              TopUpRequest.getDefaultInstance(),
              Permission.OWNER,
              CommandKind.ADD,
              random -> TopUpRequest.newBuilder().setTargetCents(1 + random.nextInt(9_000)).build(),
              NaiveCalls::topUp),
          new Model<>(
              RewardRequest.getDefaultInstance(),
              Permission.ADMINISTRATOR,
              CommandKind.ADD,
              random -> RewardRequest.getDefaultInstance(),
              (model, request) -> model.credit(1)));

  private Verdict topUp(TopUpRequest request) {
    long cash = account.summary().cashCents();
    return cash >= request.getTargetCents()
        ? Verdict.rejected("ALREADY_FUNDED")
        : credit(request.getTargetCents() - cash);
  }

  private Verdict credit(long cents) {
    if (!account.hasRoomForMoney(BigInteger.valueOf(cents))) {
      return Verdict.rejected(Outcome.BALANCE_LIMIT);
    }
    account.movements.add(cents);
    audit.cash(number, account.summary().user(), true, cents);
    return Verdict.done(Cash.newBuilder().setCashCents(account.summary().cashCents()).build());
  }

  Verdict execute(Call call, String caller) {
    Model<?> model =
        ALL.stream().filter(each -> each.type().equals(call.type())).findAny().orElseThrow();
    audit.call(number, model.auditedAs(), call);
    boolean isPermitted =
        caller.isEmpty() || (model.permission() == Permission.OWNER && caller.equals(call.user()));
    Verdict verdict =
        isPermitted && account != null
            ? model.decide(this, call)
            : Verdict.rejected(isPermitted ? Outcome.UNKNOWN_USER : Outcome.PERMISSION_DENIED);
    if (verdict.outcome() != Outcome.OK) {
      audit.rejection(number, new Command(model.auditedAs(), call.user(), "", 0, "", 0));
    }
    return verdict;
  }

  /** {@code sample} makes a random well-formed request. */
  record Model<Q extends Message>(
      Q empty,
      Permission permission,
      CommandKind auditedAs,
      Function<Random, Q> sample,
      BiFunction<NaiveCalls, Q, Verdict> rule) {
    String type() {
      return empty.getDescriptorForType().getFullName();
    }

    @SuppressWarnings("unchecked")
    Verdict decide(NaiveCalls model, Call call) {
      return rule.apply(model, (Q) Messages.parse(empty.getParserForType(), call.body()));
    }
  }

  record Verdict(Outcome outcome, Body body) {
    static Verdict done(Message reply) {
      return new Verdict(Outcome.OK, new CallReply(reply.toByteString(), ""));
    }

    static Verdict rejected(String reason) {
      return new Verdict(Outcome.RULE_FAILED, new CallReply(ByteString.EMPTY, reason));
    }

    static Verdict rejected(Outcome outcome) {
      return new Verdict(outcome, Body.NONE);
    }

    static Verdict lacking(Outcome outcome, long needed, long available) {
      return new Verdict(outcome, new Figures("", 0, 0, 0, 0, 0, "", needed, available));
    }
  }
}
