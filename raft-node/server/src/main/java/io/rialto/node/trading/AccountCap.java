package io.rialto.node.trading;

import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.ops.Limits;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.EntryCap;
import io.rialto.node.sequencer.Waiting;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import java.util.HashSet;
import java.util.Set;

/**
 * Caps a log entry by the sizes of its commands' accounts, which the leader reads beforehand. Two
 * costs follow those: a summary lists the whole account, and a user's first command in an entry
 * ends all of that user's orders that are due. Used by the sequencer's thread.
 */
public final class AccountCap implements EntryCap {

  /** A resolve repeats a summary, if its sequence was one. Finding that out takes a scan. */
  private static final long RESOLVE_LINES = Limits.ENTRY_SUMMARY_LINES_MAX / 16;

  private final ReplicatedMachine machine;
  private final Set<String> usersWithCountedOrders = new HashSet<>();
  private boolean isEmpty;
  private long lines;
  private long orders;

  public AccountCap(ReplicatedMachine machine) {
    this.machine = machine;
  }

  @Override
  public void beginEntry() {
    usersWithCountedOrders.clear();
    isEmpty = true;
    lines = 0;
    orders = 0;
  }

  @Override
  public boolean admit(Waiting operation, int ahead, long nowNanos) {
    Command command = operation.command();
    if (command != null) {
      count(command, ahead);
    } else if (operation.operation().hasResolve()) {
      lines += RESOLVE_LINES;
    }
    boolean fits =
        isEmpty
            || (lines <= Limits.ENTRY_SUMMARY_LINES_MAX && orders <= Limits.ENTRY_ORDERS_DUE_MAX);
    isEmpty = false;
    return fits;
  }

  /** Each command that is ahead may add a line or an order to the account. */
  private void count(Command command, int ahead) {
    String user = command.getUser();
    boolean isSummary = command.getKind() == CommandKind.DISPLAY_SUMMARY;
    boolean maySettle =
        TradingStatus.of(machine.standing()).armed() > Limits.ENTRY_ORDERS_DUE_MAX
            && usersWithCountedOrders.add(user);
    if (isSummary || maySettle) {
      try (StateView view = machine.briefView()) {
        lines += isSummary ? AccountReader.lineCount(view, user) + ahead : 0;
        orders += maySettle ? AccountReader.openOrderCount(view, user) + ahead : 0;
      }
    }
  }
}
