package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowEncoder;

/** What the runtime needs to know about a command of any state machine. */
public interface MachineCommand {

  /** The user whose command it is; empty if it has none. */
  String user();

  /** The transaction number that the client gave; 0 if it gave none. */
  long number();

  /**
   * Whether the command is read-only. Viewers may send it for any user, and its reply's body is not
   * stored.
   */
  default boolean onlyLooks() {
    return false;
  }

  /** Writes every field that distinguishes this command from another. */
  void writeTo(RowEncoder out);
}
