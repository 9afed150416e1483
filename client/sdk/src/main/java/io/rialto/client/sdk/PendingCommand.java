package io.rialto.client.sdk;

import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Reply;
import java.util.List;
import java.util.stream.Stream;

/** One command from its submit to its result. Loop thread only. */
final class PendingCommand {

  enum State {
    /** No sequence yet: the session is not open, or its window is full. */
    WAITING,
    /** Behind a command of the same user that has to be sent first. */
    BLOCKED,
    /** To be sent as soon as the stream takes it. */
    READY,
    /** To be sent again after a pause. */
    DELAYED,
    /** Waits for its turn under a rate limit. */
    THROTTLED,
    /** Sent, not yet answered. */
    OUTSTANDING,
    /** Its session is over, it may have been applied, and why the session is over is not known. */
    ORPHANED,
    FINISHED
  }

  final long order;
  final Command command;
  final long deadlineNanos;
  final ResultFuture<CommandResult> future;

  /** Whether it counts against the commands in flight. */
  final boolean holdsPermit;

  State state = State.WAITING;
  long sequence;
  int attempts;

  /** How often in a row it came back because the command before it had no result. */
  int misses;

  /** How often a leader has told it to wait. */
  int waits;

  /** See {@link Pace#reserve}. */
  long reserveMillis;

  /** How many of its user's commands were sent before it without a break. */
  long depth;

  /** Null until it meets a rate limit. */
  ThrottledCall throttled;

  /**
   * An earlier attempt may yet be applied, or was: without a final reply its outcome is unknown.
   */
  boolean uncertain;

  long notBeforeNanos;
  long sentNanos;
  Reply lastRefusal;

  /** Null until it has ended. */
  CommandResult result;

  /** The resolves that go on when it has ended. */
  List<Runnable> whenEnded = List.of();

  /** The stream on which it is outstanding, else null. */
  CommandStream stream;

  /** Its user's line, from when it has a sequence. */
  UserLine line;

  /** Its neighbours in the line. */
  PendingCommand previous;

  PendingCommand next;

  /**
   * @param order of the submits, from 0 on
   */
  PendingCommand(
      long order,
      Command command,
      long deadlineNanos,
      ResultFuture<CommandResult> future,
      boolean holdsPermit) {
    this.order = order;
    this.command = command;
    this.deadlineNanos = deadlineNanos;
    this.future = future;
    this.holdsPermit = holdsPermit;
  }

  /** A command that ended before anybody took it in. */
  static PendingCommand over(Command command, CommandResult result, ResultThread resultThread) {
    PendingCommand pending =
        new PendingCommand(0, command, 0, new ResultFuture<>(resultThread), false);
    pending.future.complete(result);
    pending.state = State.FINISHED;
    pending.result = result;
    return pending;
  }

  /**
   * By identity, and still in the order of the submits: sets have those together that are looked
   * for one after the other.
   */
  @Override
  public int hashCode() {
    return Long.hashCode(order);
  }

  void whenEnded(Runnable step) {
    whenEnded = Stream.concat(whenEnded.stream(), Stream.of(step)).toList();
  }

  boolean mayHaveHappened() {
    return uncertain || state == State.OUTSTANDING;
  }
}
