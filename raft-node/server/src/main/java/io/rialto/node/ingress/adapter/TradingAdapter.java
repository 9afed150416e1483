package io.rialto.node.ingress.adapter;

import io.rialto.node.ingress.auth.Identity;
import io.rialto.node.ingress.reads.AuditXml;
import io.rialto.node.ingress.watch.WatchReplies;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.AuditBlock;
import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.AuditBlocks;
import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.ChangeReader;
import io.rialto.node.machine.trading.Summary;
import io.rialto.node.ops.Limits;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.OrderTerms;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.WatchRequest;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Trading at a node's port: watchers see accounts and quotes. */
final class TradingAdapter implements MachineAdapter {
  private static final String NO_CALLS =
      "this cluster's machine is trading, which takes no calls of another one";

  private final ReplicatedMachine machine;

  TradingAdapter(ReplicatedMachine machine) {
    this.machine = machine;
  }

  @Override
  public Refusal fault(Command command) {
    if (OrderTerms.areIn(command) && machine.standing().rowForm() < OrderTerms.FORMAT) {
      return Refusal.unavailable(OrderTerms.NEED_UPGRADE);
    }
    return command.hasCall() ? Refusal.invalid(NO_CALLS) : null;
  }

  @Override
  public Optional<String> fault(WatchRequest request) {
    if (request.getUsersCount() > Limits.WATCH_USERS_MAX) {
      return Optional.of(
          request.getUsersCount() + " users, more than " + Limits.WATCH_USERS_MAX + " at once");
    }
    return request.getUsersList().stream()
        .map(CommandShape::checkUser)
        .flatMap(Optional::stream)
        .findFirst();
  }

  @Override
  public Answer query(MachineCall call, Identity asker, StateView view) {
    throw new IllegalArgumentException(NO_CALLS);
  }

  @Override
  public void dump(AuditBlock block, DumpLogRequest request, AuditXml xml) {
    String user = request.getUser();
    for (AuditEvent event :
        request.getWithFills() ? AuditBlocks.decodeWithFills(block) : AuditBlocks.decode(block)) {
      if (user.isEmpty() || event.user().equals(user)) {
        xml.write(event);
      }
    }
  }

  @Override
  public Optional<News> newsBehind(StateView view, long index) {
    return ChangeReader.behind(view, index, Limits.WATCH_ENTRIES_MAX)
        .map(changed -> new ChangedAccounts(view, changed));
  }

  @Override
  public boolean tellAll(StateView view, Set<String> users, WatchReplies replies) {
    boolean[] goesOn = {users.stream().allMatch(user -> tellAccount(view, user, replies))};
    if (users.isEmpty()) {
      AccountReader.users(view, user -> goesOn[0] = tellAccount(view, user, replies));
    }
    return goesOn[0] && ChangeReader.quotes(view).stream().allMatch(replies::add);
  }

  private static boolean tellAccount(StateView view, String user, WatchReplies replies) {
    Summary summary = AccountReader.summary(view, user);
    return summary == null || replies.add(Replies.summary(summary));
  }

  private record ChangedAccounts(StateView view, ChangeReader.Changed changed) implements News {
    @Override
    public int count() {
      return changed.users().size();
    }

    @Override
    public boolean tell(Set<String> users, WatchReplies replies) {
      Stream<String> told =
          users.isEmpty()
              ? changed.users().stream()
              : users.stream().filter(changed.users()::contains);
      return told.allMatch(user -> tellAccount(view, user, replies))
          && changed.quotes().stream().allMatch(replies::add);
    }
  }
}
