package io.rialto.node.statemachine;

import io.rialto.machine.plugin.Contract;
import io.rialto.node.machine.chassis.Blueprint;
import io.rialto.node.machine.chassis.Entry;
import io.rialto.node.machine.chassis.Fact;
import io.rialto.node.machine.chassis.MachineCommand;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.Command;
import java.util.List;
import java.util.Optional;

/**
 * A state machine as a node replicates it. The defaults are those of one that is built in; the rest
 * concerns code that comes in a jar, which can hang or be replaced. Any thread.
 */
public interface HostedMachine extends Blueprint {
  /** Reads the state machine's own parts of log entries. One thread at a time. */
  @FunctionalInterface
  interface Decoder {
    MachineCommand command(Command logged, int entryVersion);

    /** The external input and the settings that an entry brings. */
    default List<Fact> facts(LogEntry logged) {
      return List.of();
    }
  }

  Decoder newDecoder();

  /** The commands and queries of the code in force; the same instance until that changes. */
  List<Contract.Method> methods();

  /** A sentence for each rule that has not returned in time. */
  default List<String> hungRules() {
    return List.of();
  }

  /** Whether such a rule keeps entries from being applied. */
  default boolean blocksTheLog() {
    return false;
  }

  /** How many rules have returned in entries. It grows during a slow entry, and not in a hang. */
  default long rulesCompleted() {
    return 0;
  }

  /**
   * The listener is told several times a second while that number grows. It runs on the apply
   * thread, in the middle of an entry, and must neither block nor throw.
   */
  default void onRuleProgress(Runnable listener) {}

  /** Those of an entry that has just been applied here; none once the next one has begun. */
  default RuleTimes ruleTimes(long logIndex) {
    return RuleTimes.NONE;
  }

  /**
   * Why its code cannot be put in force on rows of that version and storage format; empty if it
   * can.
   */
  default Optional<String> whyUnfitFor(MachineMark rows, int format) {
    return Optional.empty();
  }

  /**
   * Why its jar must not follow the one in force: it would misread the rows, or nobody can tell.
   * Empty also if the operator has accepted the jar. Blocks while it loads classes.
   *
   * @param accepted the digest that the operator has named; may be empty
   */
  default Optional<String> whyIncompatible(String accepted) {
    return Optional.empty();
  }

  /** The same for a takeover, which the operator accepts when the node starts. */
  default Optional<String> whyNoTakeover() {
    return Optional.empty();
  }

  /** The digest of the stored jar that applies entries at the moment; empty if there is none. */
  default String jarInForce() {
    return "";
  }

  /** Whether its code runs only from a jar that the rows store, as one of API level 2 does. */
  default boolean needsStoredJar() {
    return false;
  }

  /** Whether its jar's manifest names other jars, which a stored copy would not find. */
  default boolean hasClassPath() {
    return false;
  }

  default Takeovers takeovers() {
    return new Takeovers();
  }

  /** The same state machine, for a log with these takeovers. */
  default HostedMachine with(Takeovers known) {
    return this;
  }

  /** The entry as its own {@link #code} would apply it in a takeover. */
  default Entry takenOver(Entry entry) {
    return entry;
  }
}
