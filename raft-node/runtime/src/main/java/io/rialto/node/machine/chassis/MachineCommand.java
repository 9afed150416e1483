package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowEncoder;

/** What the chassis has to know of any machine's command. */
public interface MachineCommand {

  /** For whom it is; empty for nobody. */
  String user();

  /** The transaction number that the client gave; 0 if it gave none. */
  long number();

  /** Whether it only looks at what its user has: viewers may, and what it sees is not recorded. */
  default boolean onlyLooks() {
    return false;
  }

  /** Writes all that tells it from another command. */
  void writeTo(RowEncoder out);
}
