package io.rialto.node.machine.chassis;

import java.util.List;

/**
 * The rules that a {@link Chassis} carries: commands in, answers and changed rows out. For each
 * entry the methods are called in the order in which they stand here, by one thread. What one
 * throws halts the node.
 */
public interface Machine {

  /** From this entry on the rows hold another jar ({@link StoredCode}). */
  default void codeChanged() {}

  /**
   * From this entry on the rows have a later form or version than {@code from}; 0 if none so far.
   */
  void upgrade(Step step, int from);

  /** Adapts the state to the step's earlier log time, or changes nothing and returns false. */
  boolean rewind(Step step, long fromMillis);

  /** From storage format 8 on; usually the interruption is just the time between two entries. */
  default void resume(Step step, Interruption interruption) {}

  /** An entry begins: ends what is due by its log time. */
  void timePassed(Step step);

  /** Takes the entry's facts in; returns those that are in force now. */
  default List<? extends Fact> takeFacts(Entry entry) {
    return List.of();
  }

  /** A command has its turn; it may turn out to have its answer already. */
  default void comesNext(MachineCommand command) {}

  /** What the entry's commands have cost so far, if their number does not bound that. */
  default Cost spent() {
    return Cost.NONE;
  }

  /** Whether the entry has cost so much that further commands are left for a later one. */
  default boolean isEntryFull() {
    return false;
  }

  /**
   * Executes a command: once, however often it was sent.
   *
   * @param caller who sent it; empty for whoever may do this for everyone
   * @param number its transaction number
   * @param place in the entry, from 1
   */
  Answer execute(MachineCommand command, String caller, long number, int place);

  /** What a user's command sees that {@link MachineCommand#onlyLooks}; changes nothing. */
  default Body show(String user) {
    return Body.NONE;
  }

  /** Whether something may belong to this name, so that nobody can sign up with it. */
  boolean knows(String user);

  /** A user has been created as a trader, or has become one. */
  default void traderAdded(String user) {}

  /**
   * For how long callers' own request ids last, from storage format 11 on; at least {@link
   * ChassisLimits#REQUEST_LIFE_MILLIS}. Asked at any time, so it must be quick.
   */
  default long requestRetentionMillis() {
    return ChassisLimits.REQUEST_RETENTION_MILLIS_DEFAULT;
  }

  /** Asked after each entry, so it must be quick. */
  default Status status() {
    return Status.NONE;
  }

  /** Writes the rows that were changed in memory alone. */
  default void endEntry() {}

  /** The log time at which it wants an entry; only a hint to the leader. */
  default long nextDueMillis() {
    return Long.MAX_VALUE;
  }

  /** Whether something was left for the next entry, which then comes at once. */
  default boolean isMoreDue() {
    return false;
  }

  /** An immutable extract of the state, which other threads read without waiting for an entry. */
  interface Status {
    Status NONE = new Status() {};
  }
}
