package io.rialto.node.statemachine;

import java.util.Arrays;

/**
 * For how long a custom state machine's rules ran in one entry, on this node. It differs between
 * nodes, so it may size and pace a leader's entries, and must never reach a result. Immutable.
 */
public final class RuleTimes {
  public static final RuleTimes NONE = new RuleTimes(new long[0], 0);

  private final long[] commandNanos;
  private final long callbackNanos;

  /**
   * Keeps the array, which must not change afterwards.
   *
   * @param commandNanos in the order of the entry's operations; it may end before they do
   */
  public RuleTimes(long[] commandNanos, long callbackNanos) {
    this.commandNanos = commandNanos;
    this.callbackNanos = callbackNanos;
  }

  /** Of the operation at this position, counted from 0; 0 if it ran no rule. */
  public long commandNanos(int at) {
    return at < commandNanos.length ? commandNanos[at] : 0;
  }

  /** Of {@code timePassed} and the other rules that no command has asked for. */
  public long callbackNanos() {
    return callbackNanos;
  }

  public long totalNanos() {
    return callbackNanos + Arrays.stream(commandNanos).sum();
  }
}
