package io.rialto.node.trading;

import io.rialto.node.machine.trading.AccountReader;
import io.rialto.node.machine.trading.TradingStatus;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.EntryCap;
import io.rialto.node.sequencer.Waiting;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Caps a log entry by the sizes of its commands' accounts, which the leader reads beforehand. Three
 * costs follow those: a summary lists the whole account, a user's first command in an entry ends
 * all of that user's orders that are due, and a position limit has each buy add up the account.
 * Used by the sequencer's thread.
 */
public final class AccountCap implements EntryCap {

  /** A resolve repeats a summary, if its sequence was one. Finding that out takes a scan. */
  private static final long RESOLVE_LINES = TradingLimits.ENTRY_SUMMARY_LINES_MAX / 16;

  private final ReplicatedMachine machine;
  private final Set<String> usersWithCountedOrders = new HashSet<>();
  private Optional<Boolean> hasPositionLimit = Optional.empty();
  private boolean isEmpty;
  private long lines;
  private long orders;

  public AccountCap(ReplicatedMachine machine) {
    this.machine = machine;
  }

  @Override
  public void beginEntry() {
    usersWithCountedOrders.clear();
    hasPositionLimit = Optional.empty();
    isEmpty = true;
    lines = 0;
    orders = 0;
  }

  @Override
  public boolean admit(Waiting operation, int ahead, long nowNanos) {
    if (operation.request() instanceof TradingRequest request) {
      count(request, ahead);
    } else if (operation.operation().hasResolve()) {
      lines += RESOLVE_LINES;
    }
    boolean fits =
        isEmpty
            || (lines <= TradingLimits.ENTRY_SUMMARY_LINES_MAX
                && orders <= TradingLimits.ENTRY_ORDERS_DUE_MAX);
    isEmpty = false;
    return fits;
  }

  /** Each command that is ahead may add a line or an order to the account. */
  private void count(TradingRequest request, int ahead) {
    String user = request.user();
    boolean isSummary = request.isSummary();
    boolean maySettle =
        TradingStatus.of(machine.standing()).armed() > TradingLimits.ENTRY_ORDERS_DUE_MAX
            && usersWithCountedOrders.add(user);
    boolean addsUp = request.mayBuy() && hasPositionLimit();
    if (isSummary || maySettle || addsUp) {
      try (StateView view = machine.briefView()) {
        lines += isSummary || addsUp ? AccountReader.lineCount(view, user) + ahead : 0;
        orders += maySettle || addsUp ? AccountReader.openOrderCount(view, user) + ahead : 0;
      }
    }
    if (request.searchesReceipts()) {
      // It may read about as many receipts, in its search for a reset.
      orders += TradingLimits.ENTRY_ORDERS_DUE_MAX;
    }
  }

  /** Read once for each entry. */
  private boolean hasPositionLimit() {
    if (hasPositionLimit.isEmpty()) {
      try (StateView view = machine.briefView()) {
        hasPositionLimit = Optional.of(AccountReader.hasPositionLimit(view));
      }
    }
    return hasPositionLimit.get();
  }
}
