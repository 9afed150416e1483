package io.rialto.node.sequencer;

import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.raft.ReplicatedMachine;

/**
 * A command that its state machine has parsed and found valid. Whatever is decided before the log
 * is decided by this, so the leader parses a command once. A state machine's {@link ExternalInput},
 * {@link SettingGate} and {@link EntryCap} get its own subtype back, and ask that for more. The log
 * gets the command's bytes, which every replica decodes for itself. Immutable.
 */
public non-sealed interface Request extends Verdict {
  /** Of an operation that is no valid command, or of which nothing more needs to be known. */
  Request NONE = new Request() {};

  /** Whether it administers the cluster, which no API key may. */
  default boolean isAdministrative() {
    return false;
  }

  /** The digest of the jar that must be in force when it enters the log; empty for any. */
  default String checkedJar() {
    return "";
  }

  /** Whether it may have an id of its own, such as a client id, which makes equal ones repeats. */
  default boolean mayHaveId() {
    return false;
  }

  /** Whether the state machine has that id already. */
  default boolean isIdTaken(StateReader state) {
    return false;
  }

  /** What an administrator who has sent it is told if it is done; usually empty. */
  default String warning(ReplicatedMachine replica) {
    return "";
  }
}
