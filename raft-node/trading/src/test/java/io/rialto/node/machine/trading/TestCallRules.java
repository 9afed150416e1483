package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Answer;
import io.rialto.proto.testcalls.Cash;
import io.rialto.proto.testcalls.ListUsersRequest;
import io.rialto.proto.testcalls.ReadCashRequest;
import io.rialto.proto.testcalls.RewardRequest;
import io.rialto.proto.testcalls.TestCallsProto;
import io.rialto.proto.testcalls.TopUpRequest;
import io.rialto.proto.testcalls.Users;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules of test_calls.proto. */
public final class TestCallRules {
  static final List<CallRule<?>> RULES =
      List.of(new TopUp(), new Reward(), new ReadCash(), new ListUsers());

  /** Trading with its own typed calls and these. */
  public static final Trading TRADING =
      new Trading(
          MachineLimits.standard(),
          CallRules.STANDARD.with(
              TestCallsProto.getDescriptor().findServiceByName("TestCalls"), RULES));

  private TestCallRules() {}

  private static Answer credit(Invocation call, long cents) {
    Account account = call.account();
    if (!account.hasRoomFor(cents)) {
      return Rejections.balanceLimit(account, cents);
    }
    account.add(cents);
    call.trail().cashAdded(call.number(), account, cents);
    return CallReply.done(Cash.newBuilder().setCashCents(account.cashCents()).build());
  }

  private static final class TopUp implements CallRule.OfCommand<TopUpRequest> {
    @Override
    public Class<TopUpRequest> requestType() {
      return TopUpRequest.class;
    }

    @Override
    public CommandKind auditedAs(TopUpRequest request) {
      return CommandKind.ADD;
    }

    @Override
    public Optional<String> fault(TopUpRequest request) {
      return request.getTargetCents() > 0
          ? Optional.empty()
          : Optional.of("the target must be positive");
    }

    @Override
    public Answer execute(TopUpRequest request, Invocation call) {
      long lacking = request.getTargetCents() - call.account().cashCents();
      return lacking > 0
          ? credit(call, lacking)
          : CallReply.rejected("ALREADY_FUNDED", "the cash has reached the target");
    }
  }

  private static final class Reward implements CallRule.OfCommand<RewardRequest> {
    @Override
    public Class<RewardRequest> requestType() {
      return RewardRequest.class;
    }

    @Override
    public CommandKind auditedAs(RewardRequest request) {
      return CommandKind.ADD;
    }

    @Override
    public Answer execute(RewardRequest request, Invocation call) {
      return credit(call, 1);
    }
  }

  private static final class ReadCash implements CallRule.OfQuery<ReadCashRequest> {
    @Override
    public Class<ReadCashRequest> requestType() {
      return ReadCashRequest.class;
    }

    @Override
    public Answer answer(ReadCashRequest request, QueryContext context) {
      Summary account = AccountReader.summary(context.state(), request.getUser());
      return account == null
          ? CallReply.rejected("NO_ACCOUNT", "there is no such account")
          : CallReply.done(Cash.newBuilder().setCashCents(account.cashCents()).build());
    }
  }

  private static final class ListUsers implements CallRule.OfQuery<ListUsersRequest> {
    @Override
    public Class<ListUsersRequest> requestType() {
      return ListUsersRequest.class;
    }

    @Override
    public Answer answer(ListUsersRequest request, QueryContext context) {
      List<String> users = new ArrayList<>();
      AccountReader.users(context.state(), users::add);
      return CallReply.done(Users.newBuilder().addAllUsers(users).build());
    }
  }
}
