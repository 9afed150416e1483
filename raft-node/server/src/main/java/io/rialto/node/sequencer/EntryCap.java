package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.Cost;
import io.rialto.node.statemachine.RuleTimes;
import java.util.List;

/**
 * Ends a log entry before applying it would cost too much. An entry's size does not tell that: a
 * command of a few bytes can read or change thousands of rows. Called on the sequencer's thread.
 */
public interface EntryCap {

  void beginEntry();

  /**
   * Counts an operation into the entry, or returns false if it must wait for the next one. An
   * entry's first operation is always admitted.
   *
   * @param ahead operations of the same user that are not applied yet, in this entry or another
   */
  boolean admit(Waiting operation, int ahead, long nowNanos);

  /** Whether the state machine may find the latest entry full, and leave commands for later. */
  default boolean mayOverflow() {
    return false;
  }

  /** An entry with these operations has been applied, at these costs and in these times. */
  default void applied(
      List<Waiting> operations, List<Cost> costs, RuleTimes times, long nowNanos) {}

  /** A new term begins, or a new jar comes. */
  default void forget() {}
}
