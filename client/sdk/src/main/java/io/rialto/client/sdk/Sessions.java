package io.rialto.client.sdk;

import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.SessionReply;
import java.util.Optional;

/**
 * The session that commands are in, and its successor: opened when the service no longer knows the
 * first, and used once that is settled to its last command, so that the order of a user's commands
 * stays. Loop thread only.
 */
final class Sessions {

  private final SessionCalls calls;
  private SessionWindow current;
  private SessionWindow successor;

  Sessions(SessionCalls calls) {
    this.calls = calls;
  }

  /** Null until the first one is open. */
  SessionWindow current() {
    return current;
  }

  boolean hasSuccessor() {
    return successor != null;
  }

  /** Whether commands can get a sequence. */
  boolean takesCommands() {
    return current != null && !current.isEnded() && current.makeRoom();
  }

  void opened(SessionWindow opened) {
    if (current == null) {
      current = opened;
    } else {
      successor = opened;
    }
  }

  /** Goes on to the successor if there is one and nothing keeps the last session; true if so. */
  boolean moveOn() {
    boolean mayMove = successor != null && current.unanswered().isEmpty();
    if (mayMove) {
      current = successor;
      successor = null;
    }
    return mayMove;
  }

  /** Whether the cluster was made anew or restored between the session and its successor. */
  boolean lifeHasEnded() {
    return successor != null && current.isOfAnotherLifeThan(successor);
  }

  /** The end of a life, in words. */
  String lifesEnd() {
    return "the cluster was recreated or restored (incarnation "
        + successor.life()
        + " after "
        + current.life()
        + ")";
  }

  /**
   * The command that a reply is for; null if it has ended, for example because its deadline passed.
   */
  PendingCommand find(SessionReply reply) {
    return isCurrent(reply.getSession()) ? current.unanswered().get(reply.getSequence()) : null;
  }

  /** The current session, if this is its id. */
  Optional<SessionWindow> find(long sessionId) {
    return isCurrent(sessionId) ? Optional.of(current) : Optional.empty();
  }

  /** Asks what became of a sequence, and releases no reply that may still be asked for. */
  ResolveRequest resolveRequest(long sessionId, long sequence) {
    return ResolveRequest.newBuilder()
        .setSession(sessionId)
        .setSequence(sequence)
        .setLowestUnanswered(
            isCurrent(sessionId) ? Math.min(current.lowestUnanswered(), sequence) : 0)
        .build();
  }

  /** How a command was resolved before; null if it was not, or is no longer known. */
  CommandResult resolution(long sessionId, long sequence) {
    return isCurrent(sessionId) ? current.resolution(sequence) : null;
  }

  private boolean isCurrent(long sessionId) {
    return current != null && current.id() == sessionId;
  }

  /**
   * Ends the latest session, unless there is an outcome in it that somebody may want to resolve.
   */
  void end(Runnable whenDone) {
    SessionWindow latest = successor == null ? current : successor;
    if (latest == null || latest.isEnded() || latest.hasUnknown()) {
      whenDone.run();
    } else {
      calls.end(latest.id(), whenDone);
    }
  }
}
