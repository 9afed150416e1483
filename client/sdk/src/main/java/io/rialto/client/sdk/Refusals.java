package io.rialto.client.sdk;

import io.rialto.client.sdk.RetryingCall.RefusalNote;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.function.BiConsumer;

/**
 * What a session's commands do after a leader has told them to wait, for a rate limit, a price or
 * room. Loop thread only. Such a command goes through these of its {@link PendingCommand.State}s:
 *
 * <ul>
 *   <li>{@code OUTSTANDING}, until it is {@link #refused}. A rate limit pauses the {@link Throttle}
 *       and leaves the command {@code BLOCKED}. Any other cause makes it {@code DELAYED}.
 *   <li>{@code DELAYED}, for the time that the leader has named or a backoff; then {@code BLOCKED}.
 *   <li>{@code BLOCKED}, until its user's earlier commands let it follow; then {@code READY}.
 *   <li>{@code READY}, until it is next in the queue and {@link #admits} decides. It is {@code
 *       FINISHED} if it is too late, {@code THROTTLED} if a throttle holds it, and otherwise {@code
 *       OUTSTANDING} again.
 *   <li>{@code THROTTLED}, until its turn makes it {@code BLOCKED}, or it is too late and {@code
 *       FINISHED}.
 * </ul>
 *
 * <p>It is too late once no more than {@link Pace#reserve} is left before the deadline. That never
 * holds for a command whose outcome is unknown already, which tries until its deadline.
 */
final class Refusals {
  private static final String KIND = "session";

  private final Wires wires;
  private final SendQueue queue;
  private final Runnable changed;
  private final BiConsumer<PendingCommand, String> giveUp;

  /**
   * @param changed run when a command may be sent
   * @param giveUp ends a command as at its deadline
   */
  Refusals(
      Wires wires, SendQueue queue, Runnable changed, BiConsumer<PendingCommand, String> giveUp) {
    this.wires = wires;
    this.queue = queue;
    this.changed = changed;
    this.giveUp = giveUp;
  }

  /**
   * Why a command that was not applied has had to wait; null if nothing was refused. A command that
   * came back only because of its predecessor has that one's cause.
   */
  static Reply causeOf(PendingCommand command) {
    Reply own = command.lastRefusal;
    Reply ahead = command.line == null ? null : command.line.refusal();
    if (ahead == null || (own != null && own.getCode() != ResultCode.PREDECESSOR_MISSING)) {
      return own;
    }
    return ahead.getCode() == ResultCode.OVERLOADED
        ? ahead
        : ahead.toBuilder()
            .setMessage("it waited behind an earlier command of the user: " + ahead.getMessage())
            .build();
  }

  /** Whether a command that is next in the queue may be sent. If not, it has left the queue. */
  boolean admits(PendingCommand command) {
    if (causeOf(command) != null && isTooLate(command)) {
      giveUp.accept(command, CommandDesk.DEADLINE);
      return false;
    }
    if (wires.throttles().isEmpty() || throttled(command).mayGo()) {
      return true;
    }
    queue.hold(command);
    command.line.waitsFor(command.throttled.waitsFor().toReply());
    return false;
  }

  /** A leader has answered an attempt, and not told the command to wait. */
  void passed(PendingCommand command, Reply reply) {
    if (command.throttled != null) {
      command.throttled.answered(Readings.ofReply(reply));
    }
  }

  /** Sends the command again when that may help, and then few of its user's behind it. */
  void refused(PendingCommand command, Reply reply) {
    RefusalNote note = Readings.ofReply(reply);
    command.line.refused(reply);
    if (ThrottledCall.isRateLimit(note)) {
      throttled(command).answered(note);
      queue.offer(command);
      return;
    }
    passed(command, reply);
    long millis =
        note.retryAfterMillis() > 0
            ? wires.pace().retryAfter(note.retryAfterMillis(), ++command.waits, millisLeft(command))
            : wires.pace().backoff(command.attempts);
    queue.pause(command, wires.now() + millis * Wires.NANOS_PER_MILLI);
  }

  /** For how much longer an attempt may begin. One that is uncertain has nothing to lose. */
  private long millisLeft(PendingCommand command) {
    return (command.deadlineNanos - wires.now()) / Wires.NANOS_PER_MILLI
        - (command.uncertain ? 0 : command.reserveMillis);
  }

  private boolean isTooLate(PendingCommand command) {
    return !command.uncertain && millisLeft(command) <= 0;
  }

  private ThrottledCall throttled(PendingCommand command) {
    if (command.throttled == null) {
      command.throttled =
          new ThrottledCall(
              wires,
              KIND,
              command.order,
              () -> isTooLate(command),
              () -> {
                queue.release(command);
                wires.loop().execute(changed);
              },
              refusal -> {
                command.lastRefusal = refusal.toReply();
                giveUp.accept(command, CommandDesk.DEADLINE);
              });
    }
    return command.throttled;
  }
}
