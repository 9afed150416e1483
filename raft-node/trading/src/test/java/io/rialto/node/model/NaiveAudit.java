package io.rialto.node.model;

import io.rialto.node.machine.trading.AuditEvent;
import io.rialto.node.machine.trading.AuditEvent.AccountTransaction;
import io.rialto.node.machine.trading.AuditEvent.ErrorEvent;
import io.rialto.node.machine.trading.AuditEvent.QuoteServer;
import io.rialto.node.machine.trading.AuditEvent.SystemEvent;
import io.rialto.node.machine.trading.AuditEvent.UserCommand;
import io.rialto.node.machine.trading.Call;
import io.rialto.node.machine.trading.Command;
import io.rialto.node.machine.trading.CommandKind;
import io.rialto.node.machine.trading.Quote;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Transfer;
import java.util.ArrayList;
import java.util.List;

/**
 * The audit events of one entry, in the order in which they happen (trading rules, "Audit log").
 */
final class NaiveAudit {

  /** Stands for every message: its words are not the trading rules', only that there is one. */
  static final String SOME_MESSAGE = "(some message)";

  /** The symbols that were bought and sold, until a closing takes note of them. */
  final List<String> bought = new ArrayList<>();

  final List<String> sold = new ArrayList<>();

  private final long now;
  private final String server;
  private final List<AuditEvent> events = new ArrayList<>();

  NaiveAudit(long now, String server) {
    this.now = now;
    this.server = server;
  }

  long now() {
    return now;
  }

  List<AuditEvent> events() {
    return events;
  }

  /** A quote that entered the log and counts. */
  void quote(Quote quote, long timeMillis, long number, String user) {
    events.add(
        new QuoteServer(
            timeMillis,
            quote.proxyName(),
            number,
            quote.priceCents(),
            quote.symbol(),
            user,
            quote.quoteServerTimeMillis(),
            quote.cryptokey()));
  }

  void command(long number, Command command) {
    events.add(
        new UserCommand(
            now,
            server,
            number,
            command.kind(),
            command.user(),
            command.symbol(),
            command.filename(),
            command.amountCents()));
  }

  void call(long number, CommandKind auditedAs, String user, Call call) {
    events.add(
        new AuditEvent.TypedCall(now, server, number, auditedAs, user, call.type(), call.body()));
  }

  void order(long number, Order order) {
    events.add(new AuditEvent.OrderChange(now, server, number, order.getUser(), order));
  }

  void transfer(long number, Transfer transfer) {
    events.add(new AuditEvent.TransferMade(now, server, number, transfer.getUser(), transfer));
  }

  void halt(long number, Halt halt, boolean isResume) {
    events.add(new AuditEvent.HaltChange(now, server, number, "", halt, isResume));
  }

  void adjustment(long number, String user, Action action, String symbol, long shares, long cents) {
    events.add(new AuditEvent.Adjustment(now, server, number, user, action, symbol, shares));
    cash(number, user, cents > 0, Math.abs(cents));
  }

  void rejection(long number, Command command) {
    events.add(
        new ErrorEvent(
            now,
            server,
            number,
            command.kind(),
            command.user(),
            command.symbol(),
            command.filename(),
            command.amountCents(),
            SOME_MESSAGE));
  }

  /** A change of a user's cash; no change, no event. */
  void cash(long number, String user, boolean add, long cents) {
    if (cents != 0) {
      events.add(new AccountTransaction(now, server, number, add, user, cents));
    }
  }

  /** A firing or an expiry, under the number of the command that it ends. */
  void system(long number, CommandKind command, String user, String symbol, long cents) {
    events.add(new SystemEvent(now, server, number, command, user, symbol, cents));
  }
}
