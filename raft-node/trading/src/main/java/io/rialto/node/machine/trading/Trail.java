package io.rialto.node.machine.trading;

import io.rialto.node.machine.chassis.Feature;
import io.rialto.node.machine.chassis.Moment;
import io.rialto.node.machine.chassis.Step;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The audit events of the entry being applied, in log order (trading rules, "Audit log"). */
final class Trail {
  private final Moment moment;
  private final AuditBlocks.Writer block;
  private final boolean hasFills;
  private final boolean hasFeed;
  private final List<Map.Entry<String, Side>> fills = new ArrayList<>();

  Trail(Step step, Predicate<Feature> features) {
    this.hasFills = features.test(Feature.AUDITED_FILLS);
    this.hasFeed = features.test(Feature.EVENT_FEED);
    this.moment = step.moment();
    this.block = new AuditBlocks.Writer(step);
  }

  Moment moment() {
    return moment;
  }

  /** Adds less removes of the account's cash in this entry. */
  long auditedCents(Account account) {
    AuditedUser known = account.audited();
    return known != null && known.isOf(moment) ? known.cents() : 0;
  }

  /** A command, whatever comes of it; the account is null if its user has none. */
  void command(long number, Command command, Account account) {
    block.command(number, user(command.user(), account), command);
  }

  /** The same for a typed call, which the log shows as that command. */
  void call(long number, Command command, Account account, Call call) {
    block.call(number, user(command.user(), account), command.kind(), call);
  }

  void rejected(long number, Command command, Account account, String message) {
    block.rejected(number, user(command.user(), account), command, message);
  }

  void quote(long number, String user, Quote quote, HeldQuote held) {
    block.quote(number, block.stranger(user), quote, held.timeMillis());
  }

  /** Cash that came in. What changes nothing (a reserve spent to the last cent) is no event. */
  void cashAdded(long number, Account account, long cents) {
    cash(number, true, account, cents);
  }

  /** Cash that went out. */
  void cashRemoved(long number, Account account, long cents) {
    cash(number, false, account, cents);
  }

  /** A trigger that fired or a pending order that expired. */
  void system(long number, CommandKind kind, Account account, String symbol, long cents) {
    block.system(number, user(account), kind, symbol, cents);
  }

  /** Follows the event of a commit or a firing. Every fill passes here, so it is counted here. */
  void filled(long number, Side side, Account account, String symbol, long shares) {
    fills.add(Map.entry(symbol, side));
    account.countTrade(moment.logTimeMillis());
    if (hasFills) {
      block.fill(number, user(account), side.orderKind(), symbol, shares);
    }
  }

  /** Hands over the symbols that were traded since the last call. */
  void takeFills(BiConsumer<String, Side> taker) {
    fills.forEach(fill -> taker.accept(fill.getKey(), fill.getValue()));
    fills.clear();
  }

  /** A trigger or an order has bought or sold out of its reserve, for so many cents. */
  void fired(long number, Account account, Reserve reserve, long shares, long cents) {
    system(number, reserve.side().triggerKind(), account, reserve.symbol(), cents);
    filled(number, reserve.side(), account, reserve.symbol(), shares);
    cashAdded(number, account, reserve.side() == Side.BUY ? reserve.amountCents() - cents : cents);
  }

  void reserved(long number, Account account, Reserve reserve) {
    switch (reserve.side()) {
      case BUY -> cashRemoved(number, account, reserve.amountCents());
      case SELL -> sharesReserved(number, account, reserve.symbol(), reserve.shares());
    }
  }

  void unreserved(long number, Account account, Reserve reserve) {
    switch (reserve.side()) {
      case BUY -> cashAdded(number, account, reserve.amountCents());
      case SELL -> sharesReserved(number, account, reserve.symbol(), -reserve.shares());
    }
  }

  /** Whether the storage format has the event feed, and the records that only the feed reads. */
  boolean hasFeed() {
    return hasFeed;
  }

  void sharesReserved(long number, Account account, String symbol, long shares) {
    if (hasFeed() && shares != 0) {
      block.sharesReserved(number, user(account), symbol, shares);
    }
  }

  /** Follows the events of a turn in a round. */
  void deferred(long number, Account account, Round round) {
    if (hasFeed() && round.index() < moment.index()) {
      block.deferred(number, user(account), round.index());
    }
  }

  /** Precedes what the change does to the account, which is null if the user has none. */
  void order(long number, Account account, Order order) {
    block.order(number, user(order.getUser(), account), order);
  }

  /** The same for a transfer. */
  void transfer(long number, Account account, Transfer transfer) {
    block.transfer(number, user(transfer.getUser(), account), transfer);
  }

  /** This can be the first event of its user. */
  void startingCash(long number, Account account, long cents) {
    block.system(number, block.stranger(account.user()), CommandKind.ADD, "", cents);
    cashAdded(number, account, cents);
  }

  /** An action has added so many shares and cents; either can be negative. */
  void adjusted(
      long number, Account account, Action action, String symbol, long shares, long cents) {
    block.adjustment(number, user(account), action, symbol, shares);
    cash(number, cents > 0, account, Math.abs(cents));
  }

  void halt(long number, Halt halt, boolean isResume) {
    block.halt(number, halt, isResume);
  }

  private void cash(long number, boolean added, Account account, long cents) {
    if (cents == 0) {
      return;
    }
    AuditedUser user = user(account);
    user.addCents(added ? cents : -cents);
    block.cash(number, added, user, cents);
  }

  private AuditedUser user(String name, Account account) {
    return account == null ? block.stranger(name) : user(account);
  }

  private AuditedUser user(Account account) {
    AuditedUser known = account.audited();
    if (known == null || !known.isOf(moment)) {
      known = block.user(account.user());
      account.audited(known);
    }
    return known;
  }
}
