package io.rialto.node.sequencer;

import java.util.ArrayDeque;
import java.util.function.Consumer;

/** One user's commands in their order. Owned by the sequencer's thread; moved by {@link Lanes}. */
final class Lane {

  enum State {
    /** Nothing waits. */
    IDLE,
    /** The head may go into the next entry. */
    READY,
    /** The head waits until the user's earlier commands have been applied. */
    AWAITING_APPLIED,
    /** The head waits for input. */
    AWAITING_INPUT
  }

  final String user;
  final ArrayDeque<Waiting> waiting = new ArrayDeque<>(1);
  State state = State.IDLE;

  /** The user's operations in entries that are not yet applied. */
  int inFlight;

  /** When the head began to wait for input; 0 while it does not. */
  long awaitingInputSinceNanos;

  /** Since when the head lacks input, whether it waits for it or first for what decides of it. */
  long lackingInputSinceNanos;

  /** Tells an entry why there will be no input for the head; null unless that is final. */
  Consumer<EntryBuilder> noInput;

  /** What the head waits for while the state is AWAITING_INPUT. */
  String awaitedKey;

  /** No command here has an earlier one; null if none has any. */
  InputDeadline earliestDeadline;

  /** So many commands, from the head on, need not be looked at again for input to fetch ahead. */
  int lookedAhead;

  Lane(String user) {
    this.user = user;
  }

  /** The head has left, and what was known of its input with it. */
  void headLeft() {
    awaitingInputSinceNanos = 0;
    lackingInputSinceNanos = 0;
    noInput = null;
  }

  /** How long these commands have been held up together by input that is lacking since then. */
  static long inputWaitNanos(Iterable<Waiting> commands, long sinceNanos, long nowNanos) {
    long waited = 0;
    for (Waiting each : commands) {
      waited += nowNanos - Math.max(sinceNanos, each.arrivedNanos());
    }
    return waited;
  }
}
