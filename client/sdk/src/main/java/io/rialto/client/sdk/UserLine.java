package io.rialto.client.sdk;

import io.rialto.proto.trading.Reply;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * One user's unfinished commands of the session in their order, and what a next one must wait for.
 * A command without a result that can never apply (refused, sent back for good) is skipped by
 * simply leaving the line; one that ended as unknown is remembered, because it may yet apply.
 */
final class UserLine {

  private PendingCommand first;
  private PendingCommand last;

  /**
   * How many commands may be sent without a break. A refusal sends back all behind it too, so after
   * one this starts from 1, and grows with each result.
   */
  private long window = Long.MAX_VALUE;

  /** The latest refusal that has held up the line; null once it has recovered. */
  private Reply refusal;

  /**
   * The sequences that ended as unknown and may yet apply. Each has the stream of its last attempt,
   * or null if an earlier attempt may apply too.
   */
  private final TreeMap<Long, CommandStream> unsettled = new TreeMap<>();

  /** Null if no command is unfinished. */
  PendingCommand first() {
    return first;
  }

  Reply refusal() {
    return refusal;
  }

  /** A leader has told one of its commands to wait. */
  void refused(Reply reply) {
    refusal = reply;
    window = 1;
  }

  /** One of its commands waits for a rate limit that has refused another. */
  void waitsFor(Reply reply) {
    refusal = reply;
    window = Math.min(window, ClientLimits.BATCH_COMMANDS_MAX);
  }

  /** One of its commands has a result. */
  void progressed() {
    if (refusal != null && ++window > 2L * ClientLimits.BATCH_COMMANDS_MAX) {
      window = Long.MAX_VALUE;
      refusal = null;
    }
  }

  /** Whether another command may follow this one, which is under way. */
  boolean hasRoomBehind(PendingCommand command) {
    return command.depth + 1 < window;
  }

  void append(PendingCommand command) {
    command.previous = last;
    command.next = null;
    if (last == null) {
      first = command;
    } else {
      last.next = command;
    }
    last = command;
  }

  void remove(PendingCommand command) {
    if (command.previous == null) {
      first = command.next;
    } else {
      command.previous.next = command.next;
    }
    if (command.next == null) {
      last = command.previous;
    } else {
      command.next.previous = command.previous;
    }
    command.previous = null;
    command.next = null;
  }

  /** Nothing unfinished and nothing unknown: the next command of the user need not wait for any. */
  boolean isSettled() {
    return first == null && unsettled.isEmpty();
  }

  /** The first sequence that ended as unknown and may yet apply, if it is before this one. */
  OptionalLong unsettledBefore(long sequence) {
    return unsettled.isEmpty() || unsettled.firstKey() >= sequence
        ? OptionalLong.empty()
        : OptionalLong.of(unsettled.firstKey());
  }

  /** The sequence to settle next, if the first unfinished command waits for one. */
  OptionalLong awaited() {
    return first == null ? OptionalLong.empty() : unsettledBefore(first.sequence);
  }

  void endedUnknown(PendingCommand command) {
    unsettled.put(command.sequence, command.uncertain ? null : command.stream);
  }

  /** The attempt on this stream was not applied. That settles a sequence that has no other. */
  void refused(long sequence, CommandStream stream) {
    unsettled.remove(sequence, stream);
  }

  /** The sequence has a stored result, or lies below the window. */
  void settled(long sequence) {
    unsettled.remove(sequence);
  }

  void sessionEnded() {
    unsettled.clear();
  }
}
