package io.rialto.client.sdk;

import io.rialto.proto.trading.CommandBatch;
import io.rialto.proto.trading.SessionCommand;
import java.util.ArrayList;
import java.util.List;

/** Sends what is ready, in sequence order, as many together as a batch holds. Loop thread only. */
final class BatchSender {

  private final Wires wires;
  private final LeaderLink link;
  private final SendQueue queue;
  private final Sessions sessions;
  private final Refusals refusals;

  BatchSender(Wires wires, LeaderLink link, SendQueue queue, Sessions sessions, Refusals refusals) {
    this.wires = wires;
    this.link = link;
    this.queue = queue;
    this.sessions = sessions;
    this.refusals = refusals;
  }

  /** Sends as much as the streams take now. */
  void sendAll() {
    CommandStream stream = sendable();
    while (stream != null && sendBatch(stream)) {
      stream = sendable();
    }
  }

  /** The stream that takes a batch now; null if none does, or there is not enough to send yet. */
  private CommandStream sendable() {
    CommandStream stream = queue.isEmpty() ? null : link.sendable();
    return stream != null && stream.holdsBack() && !isFull(stream) ? null : stream;
  }

  /** Whether a full batch waits: the queue alone does not tell, it has each user's first only. */
  private boolean isFull(CommandStream stream) {
    int unsent = sessions.current().unanswered().size() - stream.outstanding.size();
    return unsent >= ClientLimits.BATCH_COMMANDS_MAX;
  }

  private boolean sendBatch(CommandStream stream) {
    CommandBatch.Builder batch = CommandBatch.newBuilder();
    List<PendingCommand> sent = new ArrayList<>();
    long lowest = sessions.current().lowestUnanswered();
    long now = wires.now();
    long timeoutMillis = wires.pace().attemptMax();
    int bytes = 0;
    int most = link.batchMax();
    for (PendingCommand command = queue.next(stream);
        command != null && sent.size() < most;
        command = queue.next(stream)) {
      if (!refusals.admits(command)) {
        continue;
      }
      SessionCommand message = message(command, lowest);
      bytes += message.getSerializedSize() + ClientLimits.COMMAND_OVERHEAD_BYTES;
      if (bytes > ClientLimits.BATCH_BYTES_MAX && !sent.isEmpty()) {
        break;
      }
      queue.remove(command);
      batch.addCommands(message);
      sent.add(command);
      markSent(command, stream);
      timeoutMillis =
          Math.min(timeoutMillis, (command.deadlineNanos - now) / Wires.NANOS_PER_MILLI);
    }
    if (sent.isEmpty()) {
      return false;
    }
    link.send(stream, batch.setTimeoutMillis((int) Math.max(1, timeoutMillis)).build());
    stream.outstanding.addAll(sent);
    return true;
  }

  private SessionCommand message(PendingCommand command, long lowest) {
    return SessionCommand.newBuilder()
        .setSession(sessions.current().id())
        .setSequence(command.sequence)
        .setLowestUnanswered(lowest)
        .setPredecessor(command.previous == null ? 0 : command.previous.sequence)
        .setCommand(command.command)
        .build();
  }

  private void markSent(PendingCommand command, CommandStream stream) {
    command.state = PendingCommand.State.OUTSTANDING;
    command.stream = stream;
    command.attempts++;
    command.depth = command.previous == null ? 0 : command.previous.depth + 1;
    command.sentNanos = wires.now();
    if (command.next != null) {
      queue.offer(command.next);
    }
  }
}
