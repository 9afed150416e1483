package io.rialto.node.trading;

import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.Request;
import io.rialto.node.sequencer.Waiting;
import java.util.List;

/** A valid command of trading, with all that the leader asks about it before the log. */
sealed interface TradingRequest extends Request permits CourseCommand, TypedCommand {

  /** Of a command: trading admits no other kind. */
  static TradingRequest of(Request admitted) {
    return (TradingRequest) admitted;
  }

  String user();

  /** In upper case; empty for none. */
  String symbol();

  /** Whether the log must have a recent quote of its symbol first. */
  boolean needsQuote(ReplicatedMachine replica);

  /**
   * False if it would be rejected at any price. Then it goes into the log without a quote, and is
   * answered there.
   *
   * @param before its user's earlier commands that the state does not show yet
   */
  boolean isWorthAQuote(List<Waiting> before, StateReader state, long logTime);

  /** Whether it places an order, which under next-price puts its stock on the schedule. */
  boolean isOrder();

  /** Whether it may add an open order or arm a trigger. May read a few rows. */
  boolean mayAddOrder(ReplicatedMachine replica);

  /** Whether it may add an order that waits for a commit. */
  boolean mayAddPendingOrder();

  /** Whether a position limit makes it add up its account. */
  boolean mayBuy();

  /** Whether its reply lists the whole account. */
  boolean isSummary();

  /** Whether it may search through its account's receipts. */
  boolean searchesReceipts();
}
