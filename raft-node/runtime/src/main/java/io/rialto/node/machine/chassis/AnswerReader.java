package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.Optional;

/**
 * Reads out of a consistent view of the rows whether a command has its answer already, so that
 * nothing is spent on executing it; stateless, any thread.
 */
public final class AnswerReader {

  private AnswerReader() {}

  /**
   * Whether the machine would answer the sequence without executing a command.
   *
   * @param caller empty without a login
   */
  public static boolean isAnswered(StateReader reader, String caller, long session, long sequence) {
    Session stored = sessionOf(reader, caller, session);
    return stored == null
        || sequence < stored.lowestUnanswered()
        || (sequence <= stored.highestRecorded() && isRecorded(reader, session, sequence));
  }

  /** False if the caller's session has surely recorded no reply to the sequence; reads one row. */
  public static boolean mayBeRecorded(
      StateReader reader, String caller, long session, long sequence) {
    Session stored = sessionOf(reader, caller, session);
    // Without the session, UNKNOWN_SESSION has to tell that an earlier attempt may have applied.
    return stored == null || sequence <= stored.highestRecorded();
  }

  private static Session sessionOf(StateReader reader, String caller, long session) {
    byte[] key = Keys.session(session);
    byte[] row = reader.get(Table.SESSIONS, key);
    Session stored = row == null ? null : Session.decode(key, row);
    return stored != null && stored.owner().equals(caller) ? stored : null;
  }

  private static boolean isRecorded(StateReader reader, long session, long sequence) {
    boolean[] recorded = {false};
    reader.scan(
        Table.REPLIES,
        Keys.replies(session, 0),
        Keys.replies(session + 1, 0),
        (key, block) -> {
          recorded[0] = ReplyBlocks.contains(block, sequence);
          return !recorded[0];
        });
    return recorded[0];
  }

  /**
   * The recorded reply, if the request id was used for this very command; an unknown outcome if the
   * id is too old to tell.
   */
  public static Optional<Reply> replyTo(
      StateReader reader, String requestId, MachineCommand command, Body.Form bodies) {
    byte[] row = reader.get(Table.REQUESTS, Keys.request(requestId));
    if (row == null && DatedIds.mayBeForgotten(reader, requestId)) {
      return Optional.of(DatedIds.tooOld().reply(new Moment(0, 0, 0, ""), 0));
    }
    return Optional.ofNullable(row)
        .map(found -> RecordedReply.decode(found, bodies))
        .filter(recorded -> recorded.answers(command, new CommandDigest.Maker()))
        .map(RecordedReply::reply);
  }

  /** Whether the request id was used before, or is too old to tell; never for an empty one. */
  public static boolean isAnswered(StateReader reader, String requestId) {
    return !requestId.isEmpty()
        && (reader.get(Table.REQUESTS, Keys.request(requestId)) != null
            || DatedIds.mayBeForgotten(reader, requestId));
  }
}
