package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.AnswerReader;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.proto.log.LoggedOperation;
import io.rialto.proto.shape.ShapeLimits;
import io.rialto.proto.trading.Command;
import java.util.Objects;

/**
 * An operation on its way into the log, already checked. What the sequencer decides by is looked up
 * while the operation is in the processor's caches, which it has left when its turn comes.
 *
 * @param operation as it will stand in the log
 * @param command of the operation, or null for what is none
 * @param laneName in whose order it stands: a user's, or that of no user
 * @param isLookup whether it only asks for a recorded reply, and so needs no external input
 * @param bytes of the operation in the log
 * @param attempt null for an operation that is not protected against being sent twice
 * @param arrivedNanos when it was received ({@link System#nanoTime})
 * @param sentMillis when its client says it sent it; 0 if it does not
 * @param fault if not null, it never gets into the log, and is refused with this after a barrier
 * @param deadline when it is sent back if it still waits for input; null for never
 * @param request the command as its state machine has parsed it; never null
 */
public record Waiting(
    LoggedOperation operation,
    Command command,
    String laneName,
    boolean isLookup,
    int bytes,
    Attempt attempt,
    ReplyTo replyTo,
    long arrivedNanos,
    long sentMillis,
    Refusal fault,
    InputDeadline deadline,
    Request request) {

  /** An operation received at a time ({@link System#nanoTime}). */
  static Waiting of(
      LoggedOperation operation,
      Request request,
      Attempt attempt,
      ReplyTo replyTo,
      long arrivedNanos) {
    Command command = commandOf(operation);
    String laneName = command == null ? "" : command.getUser();

    return new Waiting(
        operation,
        command,
        laneName,
        false,
        operation.getSerializedSize(),
        attempt,
        replyTo,
        arrivedNanos,
        0,
        null,
        null,
        request);
  }

  Waiting sentAt(long millis) {
    return new Waiting(
        operation,
        command,
        laneName,
        isLookup,
        bytes,
        attempt,
        replyTo,
        arrivedNanos,
        millis,
        fault,
        deadline,
        request);
  }

  Waiting withFault(Refusal found) {
    return new Waiting(
        operation,
        command,
        laneName,
        isLookup,
        bytes,
        attempt,
        replyTo,
        arrivedNanos,
        sentMillis,
        found,
        deadline,
        request);
  }

  Waiting until(InputDeadline limit) {
    return new Waiting(
        operation,
        command,
        laneName,
        isLookup,
        bytes,
        attempt,
        replyTo,
        arrivedNanos,
        sentMillis,
        fault,
        limit,
        request);
  }

  /** The same in its caller's lane: it only asks for a recorded reply. */
  Waiting asLookup() {
    return asLookupIn(caller());
  }

  Waiting asLookupIn(String lane) {
    return new Waiting(
        operation,
        command,
        lane,
        true,
        bytes,
        attempt,
        replyTo,
        arrivedNanos,
        sentMillis,
        fault,
        deadline,
        request);
  }

  /** Two operations that have arrived separately differ, whatever they hold. */
  @SuppressWarnings("ReferenceEquality")
  boolean isSameAs(Waiting other) {
    return this == other;
  }

  /**
   * Whether both are the same command: this very operation, or another attempt of it. A typed call
   * needs no request id for that, since it can have an id in its body.
   */
  public boolean isAttemptOf(Waiting other) {
    return isSameAs(other)
        || (Objects.equals(attempt, other.attempt)
            && command != null
            && (attempt != null || request.mayHaveId())
            && command.equals(other.command));
  }

  /** Whether the state has a reply to it, under its sequence or its request id. */
  public boolean isAnsweredIn(StateReader state) {
    if (attempt instanceof Attempt.OfSequence sent) {
      return AnswerReader.isAnswered(state, caller(), sent.session(), sent.sequence());
    }
    return attempt instanceof Attempt.OfRequest sent
        && AnswerReader.isAnswered(state, sent.requestId());
  }

  /** The user who sent it; empty without a login. */
  public String caller() {
    return operation.getCaller();
  }

  /** Whether an earlier attempt's request id may have expired, for all that its timestamp says. */
  boolean isUntimely(long logTime) {
    return sentMillis != 0
        && (sentMillis < logTime - SequencerLimits.REQUEST_SKEW_MILLIS_MAX
            || sentMillis > logTime + SequencerLimits.REQUEST_SKEW_MILLIS_MAX);
  }

  private static Command commandOf(LoggedOperation operation) {
    if (operation.hasSessionCommand()) {
      return operation.getSessionCommand().getCommand();
    }
    return operation.hasRequestCommand() ? operation.getRequestCommand().getCommand() : null;
  }

  /** An operation that is no command, and has just been received. */
  static Waiting of(LoggedOperation operation, Attempt attempt, ReplyTo replyTo) {
    return of(operation, Request.NONE, attempt, replyTo, System.nanoTime());
  }

  /** Whether it may be one of the {@link LargeRequests}. */
  boolean mayBeLarge() {
    return bytes > ShapeLimits.CALL_BYTES_MAX && command != null;
  }

  /** The session, or 0 for an operation outside any. */
  long session() {
    return operation.getSessionCommand().getSession();
  }

  /**
   * Whether it goes on when the disk is low or hashes are in dispute: without it nobody could read,
   * back up or revoke.
   */
  boolean isNeededToOperate() {
    return switch (operation.getOperationCase()) {
      case LOG_IN, LOG_OUT, SET_PASSWORD, PUT_USER, SET_CODE, SET_ACCESS, CLOSE, RECOVER_ACCESS ->
          true;
      case REVOKE_CARDS, CREATE_LINK -> true;
      // Archiving or retention is what frees the disk.
      case SET_ARCHIVE, SET_RETENTION, ARCHIVE_NOTE -> true;
      default -> false;
    };
  }
}
