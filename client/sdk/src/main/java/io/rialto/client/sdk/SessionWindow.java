package io.rialto.client.sdk;

import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The sequences of one open session. Those that ended as unknown keep the window's lower end, so
 * that they can still be resolved, until the window is full; then the oldest is let go: its reply
 * is forgotten and it can never apply later. One that the client has settled by itself keeps the
 * lower end all the same, because its caller may resolve it from another process.
 */
final class SessionWindow {

  private final long id;
  private final long life;

  private final CommandRing unanswered = new CommandRing(1);
  private final TreeMap<Long, UserLine> unknown = new TreeMap<>();
  private final TreeMap<Long, CommandResult> resolutions = new TreeMap<>();
  private boolean ended;

  /**
   * @param life the life of the cluster that it was opened in, 0 if the service does not say
   */
  SessionWindow(long id, long life) {
    this.id = id;
    this.life = life;
  }

  long id() {
    return id;
  }

  long life() {
    return life;
  }

  /** Whether the cluster was made anew or restored between the two. */
  boolean isOfAnotherLifeThan(SessionWindow other) {
    return life != 0 && other.life != 0 && life != other.life;
  }

  /**
   * The service says that the session is over; what is unanswered is settled, nothing new begins.
   */
  boolean isEnded() {
    return ended;
  }

  void end() {
    ended = true;
  }

  CommandRing unanswered() {
    return unanswered;
  }

  /** The lowest sequence whose reply may still be asked for. */
  long lowestUnanswered() {
    long lowest = unanswered.lowest();
    return unknown.isEmpty() ? lowest : Math.min(lowest, unknown.firstKey());
  }

  /** Whether another sequence fits; lets go of unknown ones that alone stand in the way. */
  boolean makeRoom() {
    while (unanswered.next() - lowestUnanswered() > ClientLimits.SEQUENCE_WINDOW) {
      if (unknown.isEmpty() || unknown.firstKey() != lowestUnanswered()) {
        return false;
      }
      letGo(unknown.firstKey());
    }
    return true;
  }

  /**
   * Lets go of the unknown sequences that hold the lower end, if the refusal says that the login's
   * sessions retain too many replies. Several clients reach that quota before any window is full,
   * and would be refused for good. Only the message tells it from an overload.
   */
  void makeRoomInQuota(Reply refusal) {
    if (refusal.getCode() == ResultCode.OVERLOADED
        && refusal.getMessage().contains("raise lowest_unanswered")) {
      List.copyOf(unknown.headMap(unanswered.lowest()).keySet()).forEach(this::letGo);
    }
  }

  void assign(PendingCommand command) {
    unanswered.add(command);
  }

  void answered(PendingCommand command) {
    unanswered.remove(command.sequence);
  }

  void endedUnknown(PendingCommand command, UserLine line) {
    unanswered.remove(command.sequence);
    unknown.put(command.sequence, line);
    if (!ended && resolution(command.sequence) == null) {
      line.endedUnknown(command);
    }
  }

  /** Whether some sequence ended as unknown and may still be resolved. */
  boolean hasUnknown() {
    return !unknown.isEmpty();
  }

  /** The line of a sequence that ended as unknown and still keeps the window's lower end. */
  Optional<UserLine> lineOf(long sequence) {
    return Optional.ofNullable(unknown.get(sequence));
  }

  /**
   * How a sequence was resolved; null if it was not. The service may have forgotten it since: what
   * is resolved no longer keeps the window's lower end.
   */
  CommandResult resolution(long sequence) {
    return resolutions.get(sequence);
  }

  /** A sequence that ended as unknown has a stored result; the oldest results are dropped. */
  void settled(long sequence, CommandResult result) {
    resolutions.put(sequence, result);
    if (resolutions.size() > ClientLimits.SEQUENCE_WINDOW) {
      resolutions.pollFirstEntry();
    }
    lineOf(sequence).ifPresent(line -> line.settled(sequence));
  }

  /** The service may forget the sequence's reply. */
  void letGo(long sequence) {
    UserLine line = unknown.remove(sequence);
    if (line != null) {
      line.settled(sequence);
    }
  }
}
