package io.rialto.chaos.audit;

import com.google.protobuf.Message;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.MachineCall;
import java.util.List;

/**
 * One event of an audit log, as its XML has it (trading rules, "Audit log"). Money in cents, times
 * in milliseconds; absent texts are empty and absent funds zero.
 */
public sealed interface AuditEvent {
  /** From storage format 8 on, it stands before the name under which the cluster acts. */
  String CLUSTER_PREFIX = "cluster ";

  long timestampMillis();

  String server();

  /** The transaction number: a workload's line number, or the service's own. */
  long number();

  String user();

  /** The name as the caller or the leader gave it. */
  default String askedAs() {
    return user().startsWith(CLUSTER_PREFIX) ? user().substring(CLUSTER_PREFIX.length()) : user();
  }

  /** A command as it was sent, also a rejected one. */
  record UserCommand(
      long timestampMillis,
      String server,
      long number,
      CommandKind command,
      String user,
      String symbol,
      String filename,
      long fundsCents,
      Terms terms,
      TypedCall typed)
      implements AuditEvent {

    /** One of the 16 commands. */
    public UserCommand(
        long timestampMillis,
        String server,
        long number,
        CommandKind command,
        String user,
        String symbol,
        String filename,
        long fundsCents,
        Terms terms) {
      this(
          timestampMillis,
          server,
          number,
          command,
          user,
          symbol,
          filename,
          fundsCents,
          terms,
          null);
    }

    boolean isTyped() {
      return typed != null;
    }

    /** The shares that it orders at a price: those it names, or as many as its amount is worth. */
    long sharesAt(long priceCents) {
      return terms.shares() > 0 ? terms.shares() : fundsCents / priceCents;
    }

    /**
     * The money that it orders for: its amount, or its shares' worth, or else the greatest long.
     */
    long centsAt(long priceCents) {
      if (terms.shares() == 0) {
        return fundsCents;
      }
      return priceCents > Long.MAX_VALUE / terms.shares()
          ? Long.MAX_VALUE
          : terms.shares() * priceCents;
    }

    boolean isLimitOrder() {
      return terms.limitCents() > 0;
    }
  }

  /** What the debugEvent before a command says of it; 0 for what it does not. */
  record Terms(long order, long shares, long limitCents) {
    public static final Terms NONE = new Terms(0, 0, 0);
  }

  /** A typed call with the changes that the log shows as its own. */
  record TypedCall(MachineCall call, Message request, List<Change> changes) {}

  /**
   * A new status of an order or a transfer.
   *
   * @param reason empty unless it is rejected
   * @param text the whole debugMessage
   */
  record Change(
      long timestampMillis,
      String server,
      long number,
      CommandKind command,
      String user,
      String symbol,
      String id,
      String status,
      String reason,
      String text)
      implements AuditEvent {}

  /**
   * A halt, its end, or what an action has done to an account.
   *
   * @param user empty for a halt
   * @param text the debugMessage without the action's id, which the log does not show at its call
   */
  record Intervention(
      long timestampMillis, String server, long number, String user, String symbol, String text)
      implements AuditEvent {}

  /** A price that entered the log. */
  record QuoteServer(
      long timestampMillis,
      String server,
      long number,
      long priceCents,
      String symbol,
      String user,
      long quoteServerTimeMillis,
      String cryptokey)
      implements AuditEvent {}

  /** A change of a user's cash: {@code add} or else remove. */
  record AccountTransaction(
      long timestampMillis, String server, long number, boolean add, String user, long fundsCents)
      implements AuditEvent {}

  /** A trigger that fired or was canceled, a pending order that ended, or starting cash. */
  record SystemEvent(
      long timestampMillis,
      String server,
      long number,
      CommandKind command,
      String user,
      String symbol,
      long fundsCents)
      implements AuditEvent {}

  /** A rejection. */
  record ErrorEvent(
      long timestampMillis,
      String server,
      long number,
      CommandKind command,
      String user,
      String symbol,
      String filename,
      long fundsCents,
      String errorMessage)
      implements AuditEvent {}
}
