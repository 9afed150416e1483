package io.rialto.client.sdk;

import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResolveReply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionReply;
import io.rialto.proto.trading.TradingGrpc;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Resolves the commands of unknown outcome that their users' next commands wait for. It releases no
 * stored reply, since the callers have not seen them. Loop thread only.
 *
 * <p>One user's are resolved one at a time, oldest first. A cancellation counts as a result, so
 * cancelling a later one would let a delayed copy of its successor overtake an earlier one.
 */
final class Predecessors {

  /** An outage can leave thousands of users waiting, and each resolve retries by itself. */
  private static final int RESOLVES_IN_FLIGHT_MAX = 64;

  private final Wires wires;
  private final Sessions sessions;
  private final SendQueue queue;
  private final SeenLog seenLog;
  private final Runnable changed;
  private final BiConsumer<PendingCommand, Reply> refused;

  private final Set<UserLine> watched = new LinkedHashSet<>();
  private final Set<UserLine> inFlight = new HashSet<>();

  /**
   * @param changed run when a resolve has ended
   * @param refused ends a waiting command, because nodes refuse the client's login
   */
  Predecessors(
      Wires wires,
      Sessions sessions,
      SendQueue queue,
      SeenLog seenLog,
      Runnable changed,
      BiConsumer<PendingCommand, Reply> refused) {
    this.wires = wires;
    this.sessions = sessions;
    this.queue = queue;
    this.seenLog = seenLog;
    this.changed = changed;
    this.refused = refused;
  }

  /** To be called whenever a command joins or leaves the line. */
  void watch(UserLine line) {
    if (line.awaited().isPresent() && !inFlight.contains(line)) {
      watched.add(line);
    }
  }

  /**
   * A reply has come after its command's deadline. It usually saves a resolve: an overload leaves
   * each user hundreds of them, and each would wait in the leader's queue.
   */
  void repliedLate(CommandStream stream, SessionReply late) {
    UserLine line =
        sessions
            .find(late.getSession())
            .flatMap(session -> session.lineOf(late.getSequence()))
            .orElse(null);
    if (line == null) {
      return;
    }
    watch(line);
    Reply reply = late.getReply();
    CommandResult.Kind kind = CommandResult.Kind.of(reply.getCodeValue());
    if (kind == CommandResult.Kind.DONE
        || (kind == CommandResult.Kind.REJECTED && isStored(reply))) {
      answered(
          sessions.current(),
          line,
          new CommandResult(kind, reply, late.getSession(), late.getSequence(), 1),
          reply);
    } else if (kind != CommandResult.Kind.UNKNOWN) {
      line.refused(late.getSequence(), stream);
    }
  }

  private static boolean isStored(Reply rejection) {
    return rejection.getLogIndex() != 0 && !Readings.isAboutTheCaller(rejection);
  }

  /** Starts the resolves that commands wait for, and queues the commands that wait no longer. */
  void resolveWatched() {
    while (!watched.isEmpty() && inFlight.size() < RESOLVES_IN_FLIGHT_MAX) {
      UserLine line = watched.iterator().next();
      watched.remove(line);
      if (line.awaited().isPresent()) {
        resolve(sessions.current(), line, line.awaited().getAsLong());
      } else {
        for (PendingCommand each = line.first(); each != null; each = each.next) {
          queue.offer(each);
        }
      }
    }
  }

  /** The call is short, so that it does not outlast the waiting commands by much. */
  private void resolve(SessionWindow session, UserLine line, long sequence) {
    inFlight.add(line);
    wires.call(
        TradingGrpc.getResolveMethod(),
        () -> sessions.resolveRequest(session.id(), sequence),
        (ResolveReply reply) -> Readings.ofReply(reply.getReply()),
        wires.pace().attempt() * Wires.NANOS_PER_MILLI,
        ending -> {
          if (ending.settled()) {
            answered(
                session,
                line,
                Readings.resolution(ending, session.id(), sequence),
                ending.reply().getReply());
            lookAgain(line);
          } else if (!wires.isClosed()) {
            if (ending.reply() != null) {
              session.makeRoomInQuota(ending.reply().getReply());
            }
            wires.loop().after(wires.pace().pauseMax(), () -> lookAgain(line));
          }
        });
  }

  private void answered(SessionWindow session, UserLine line, CommandResult result, Reply reply) {
    if (Readings.isAboutTheCaller(reply)) {
      while (line.awaited().isPresent()) {
        refused.accept(line.first(), reply);
      }
    } else if (reply.getCode() == ResultCode.UNKNOWN_SESSION) {
      line.sessionEnded();
    } else if (reply.getCode() == ResultCode.SEQUENCE_FORGOTTEN) {
      session.letGo(result.sequence());
    } else {
      seenLog.seen(session.life(), reply.getLogIndex());
      session.settled(result.sequence(), result);
    }
  }

  private void lookAgain(UserLine line) {
    inFlight.remove(line);
    watched.add(line);
    changed.run();
  }
}
