package io.rialto.client.sdk;

import io.rialto.proto.trading.ResolveReply;
import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Settles commands of unknown outcome, each user's in their order. Loop thread only. */
final class Resolver {

  private final Wires wires;
  private final long deadlineNanos;
  private final CommandDesk desk;
  private final SeenLog seenLog;

  /**
   * @param deadlineNanos for one resolve, with all the questions that it takes
   */
  Resolver(Wires wires, long deadlineNanos, CommandDesk desk, SeenLog seenLog) {
    this.wires = wires;
    this.deadlineNanos = deadlineNanos;
    this.desk = desk;
    this.seenLog = seenLog;
  }

  /**
   * A user's earlier commands of unknown outcome are settled first: once this one is, whatever the
   * user submits next may be applied, and none of them may be applied after that.
   */
  void resolve(long session, long sequence, Consumer<CommandResult> whenDone) {
    resolveBy(
        wires.now() + deadlineNanos,
        session,
        sequence,
        result -> {
          if (result.kind() != CommandResult.Kind.UNKNOWN) {
            desk.sessions().find(session).ifPresent(window -> window.letGo(sequence));
            desk.pump();
          }
          whenDone.accept(result);
        });
  }

  private void resolveBy(
      long endNanos, long session, long sequence, Consumer<CommandResult> whenDone) {
    UserLine line =
        desk.sessions()
            .find(session)
            .flatMap(window -> window.lineOf(sequence))
            .orElseGet(UserLine::new);
    if (line.first() != null && line.first().sequence < sequence) {
      // Its caller was interrupted. Cancelling it now would let the command behind it overtake the
      // one before it, whose deadline is earlier than this call's.
      line.first().whenEnded(() -> resolveBy(endNanos, session, sequence, whenDone));
      return;
    }
    OptionalLong earlier = line.unsettledBefore(sequence);
    if (earlier.isEmpty()) {
      resolveOne(endNanos, session, sequence, whenDone);
      return;
    }
    resolveOne(
        endNanos,
        session,
        earlier.getAsLong(),
        result -> {
          if (result.kind() == CommandResult.Kind.UNKNOWN) {
            whenDone.accept(
                new CommandResult(
                    CommandResult.Kind.UNKNOWN, result.reply(), session, sequence, 0));
          } else {
            resolveBy(endNanos, session, sequence, whenDone);
          }
        });
  }

  private void resolveOne(
      long endNanos, long session, long sequence, Consumer<CommandResult> whenDone) {
    CommandResult before = desk.sessions().resolution(session, sequence);
    if (before != null) {
      whenDone.accept(before);
      return;
    }
    ResolveRequest request = desk.sessions().resolveRequest(session, sequence);
    wires.call(
        TradingGrpc.getResolveMethod(),
        () -> request,
        (ResolveReply reply) -> Readings.ofReply(reply.getReply()),
        endNanos - wires.now(),
        ending -> {
          CommandResult meanwhile = desk.sessions().resolution(session, sequence);
          if (meanwhile != null) {
            // Another call settled it, so the service may have forgotten it before this one came.
            whenDone.accept(meanwhile);
            return;
          }
          CommandResult result = Readings.resolution(ending, session, sequence);
          // Before the caller learns of it: a session read from then on is not older.
          seenLog.seen(0, result.reply().getLogIndex());
          if (result.kind() != CommandResult.Kind.UNKNOWN) {
            desk.sessions().find(session).ifPresent(window -> window.settled(sequence, result));
          }
          whenDone.accept(result);
        });
  }
}
