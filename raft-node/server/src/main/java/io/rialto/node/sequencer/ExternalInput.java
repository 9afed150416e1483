package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.EntryResult;
import io.rialto.node.machine.chassis.Reply;
import io.rialto.node.machine.rows.StateReader;
import java.util.List;

/**
 * Data from outside that must be in the log before a command that needs it, such as a quote. Each
 * piece has a key, and all commands that wait for one key share a fetch. The defaults are those of
 * a state machine without any.
 *
 * <p>Called on the sequencer's thread, and must not block.
 */
public interface ExternalInput {
  ExternalInput NONE = new ExternalInput() {};

  /** Called once, before all else. */
  default void connect(InputContext context) {}

  /** The key of what the command would lack in an entry at this log time; null if nothing. */
  default String missingFor(Request request, long logTime) {
    return null;
  }

  /** Whether it is on its way for another command, so that waiting for it costs nothing more. */
  default boolean isOnItsWay(String key) {
    return false;
  }

  /**
   * False if the command would be rejected anyway. Its user's earlier commands have been applied.
   */
  default boolean isWorthFetching(Request request, StateReader state, long logTime) {
    return false;
  }

  /** Counts a fetch against the caller's quota; returns why the caller must wait, or null. */
  default Refusal charge(String key, Waiting operation) {
    return null;
  }

  /** The operation now waits for the key, until the {@link InputContext} is told the outcome. */
  default void fetch(String key, Waiting operation, long logTime) {}

  /** Whether there is room for another fetch ahead of its command's turn. */
  default boolean mayLookAhead() {
    return false;
  }

  /** Whether this user's share of that room is not used up. */
  default boolean mayLookAhead(String user) {
    return false;
  }

  /**
   * Fetches the key for a command that is not yet at the head of its lane, if it would get a fetch
   * there. Whatever comes of that, no command is refused for it.
   *
   * @param before the commands before it in its lane; {@code state} shows all earlier ones
   * @return false if its caller's quota has no room now; then it is offered again later
   */
  default boolean lookAhead(
      String key, Waiting operation, List<Waiting> before, StateReader state, long logTime) {
    return true;
  }

  /**
   * Puts what was fetched ahead into the entry, now that a command which lacks it has its turn.
   *
   * @return whether the command may go into that entry too
   */
  default boolean supplyAhead(
      String key, Waiting operation, EntryBuilder entry, long entryNumber, long logTime) {
    return false;
  }

  /** The command has been put into the entry of this number. */
  default void placed(Request request, long entryNumber) {}

  /** Why a command is sent back whose deadline has come while it waited for the key. */
  default Refusal notInTime(String key) {
    return Refusal.unavailable(key + " has not arrived in time");
  }

  /** Puts what has arrived into the entry of this number, ahead of its commands. */
  default void supply(EntryBuilder entry, long entryNumber, long logTime) {}

  /** Sees each applied entry, on every node and on the apply thread. */
  default void applied(EntryResult result) {}

  /** The entry of this number has been applied. */
  default void settled(long entryNumber) {}

  /** The entries in flight may be lost, and their input with them. */
  default void forgetSubmitted() {}

  /** Nothing waits any more: this node has stopped taking commands. */
  default void forgetUnapplied() {}

  /** This node leads, and has applied all that was acknowledged before. */
  default void elected() {}

  /** The log time by which all applied input has expired, with all that rests on it. */
  default long expiryMillis() {
    return 0;
  }

  /** For metrics: when the input that a reply hands out was fetched; 0 if it has none. */
  default long fetchedMillis(Reply reply) {
    return 0;
  }
}
