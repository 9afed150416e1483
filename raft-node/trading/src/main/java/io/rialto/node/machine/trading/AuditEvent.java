package io.rialto.node.machine.trading;

import com.google.protobuf.ByteString;
import io.rialto.proto.calls.Action;
import io.rialto.proto.calls.Halt;
import io.rialto.proto.calls.Order;
import io.rialto.proto.calls.Transfer;

/**
 * One event of the audit log (trading rules, "Audit log"). Empty texts and zero funds are absent
 * fields.
 */
public sealed interface AuditEvent {

  /** Log time, but for {@link QuoteServer}, whose time is the proxy's. */
  long timestampMillis();

  /** The node that was leader; for {@link QuoteServer} the proxy's name. */
  String server();

  long transactionNumber();

  /** The user whose log the event belongs to; empty for an administrator's DUMPLOG of everyone. */
  String user();

  record UserCommand(
      long timestampMillis,
      String server,
      long transactionNumber,
      CommandKind command,
      String user,
      String symbol,
      String filename,
      long fundsCents)
      implements AuditEvent {}

  /** A {@link Call}, whatever comes of it; {@code command} is the closest of the 16. */
  record TypedCall(
      long timestampMillis,
      String server,
      long transactionNumber,
      CommandKind command,
      String user,
      String type,
      ByteString request)
      implements AuditEvent {}

  /** The terms of the command that follows, for which the course's userCommand has no fields. */
  record CommandTerms(
      long timestampMillis,
      String server,
      long transactionNumber,
      CommandKind command,
      String user,
      Terms terms)
      implements AuditEvent {}

  /** The shares that the event before it has bought or sold; in a dump only on request. */
  record Fill(
      long timestampMillis,
      String server,
      long transactionNumber,
      CommandKind command,
      String user,
      String symbol,
      long shares)
      implements AuditEvent {}

  /**
   * An order was placed, has a pending cancel, or has ended. What that does to the account follows.
   */
  record OrderChange(
      long timestampMillis, String server, long transactionNumber, String user, Order order)
      implements AuditEvent {
    public CommandKind command() {
      return Orders.side(order.getSide()).orderKind();
    }
  }

  /** A transfer was completed or rejected. Its change of cash follows. */
  record TransferMade(
      long timestampMillis, String server, long transactionNumber, String user, Transfer transfer)
      implements AuditEvent {}

  /**
   * An action has changed a holding by so many shares, or without a symbol resets the cash. The
   * change of cash follows.
   */
  record Adjustment(
      long timestampMillis,
      String server,
      long transactionNumber,
      String user,
      Action action,
      String symbol,
      long shares)
      implements AuditEvent {}

  /** A halt has begun, has another reason now, or has ended. It belongs to no user. */
  record HaltChange(
      long timestampMillis,
      String server,
      long transactionNumber,
      String user,
      Halt halt,
      boolean isResume)
      implements AuditEvent {}

  /** What only the event feed needs to know about the event before it; in no dump. */
  sealed interface FeedNote extends AuditEvent {}

  /** Shares moved into the reserve, or if negative out of it. */
  record SharesReserved(
      long timestampMillis,
      String server,
      long transactionNumber,
      String user,
      String symbol,
      long shares)
      implements FeedNote {}

  /** It was due since the quote at an earlier log index, and reads have shown it since. */
  record Deferred(
      long timestampMillis, String server, long transactionNumber, String user, long dueIndex)
      implements FeedNote {}

  record QuoteServer(
      long timestampMillis,
      String server,
      long transactionNumber,
      long priceCents,
      String symbol,
      String user,
      long quoteServerTimeMillis,
      String cryptokey)
      implements AuditEvent {}

  /** {@code add} or remove. */
  record AccountTransaction(
      long timestampMillis,
      String server,
      long transactionNumber,
      boolean add,
      String user,
      long fundsCents)
      implements AuditEvent {}

  record SystemEvent(
      long timestampMillis,
      String server,
      long transactionNumber,
      CommandKind command,
      String user,
      String symbol,
      long fundsCents)
      implements AuditEvent {}

  record ErrorEvent(
      long timestampMillis,
      String server,
      long transactionNumber,
      CommandKind command,
      String user,
      String symbol,
      String filename,
      long fundsCents,
      String errorMessage)
      implements AuditEvent {}
}
