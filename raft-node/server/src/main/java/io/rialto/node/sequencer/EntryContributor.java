package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Standing;

/**
 * Adds something other than commands to the leader's entries, and learns what becomes of them.
 * Called on the sequencer's thread.
 */
public interface EntryContributor {

  /**
   * This node leads, and has applied all that was acknowledged before. It is called again within a
   * term whenever what was added may be lost, so what is due must follow from this state alone.
   */
  default void elected(Standing state) {}

  /** Adds what is due, before any command. An entry that stays empty may not be submitted. */
  void addTo(EntryBuilder entry);

  /** Whether the next entry must wait until no other is in flight. */
  default boolean needsLoneEntries() {
    return false;
  }

  /** An entry of this node has been applied. */
  default void applied(EntryResult result) {}

  /**
   * This node will not learn whether its entries are applied: one has failed, or the term is over.
   * Whoever waits for that has to ask again.
   */
  default void unconfirmed(Refusal refusal) {}

  /** No entry can be written for now, so what waits for one is dropped. */
  default void dropWaiting(Refusal refusal) {}
}
