package io.rialto.node.machine.chassis;

/**
 * The answer to an operation, as it is kept for duplicates.
 *
 * @param message which rule failed and the figures behind it; empty when done
 * @param index log index, term and log time of the entry in which it was applied first
 * @param number the transaction number; 0 for operations that are no commands
 * @param session the session that OpenSession opened
 */
public record Reply(
    Outcome outcome,
    String message,
    long index,
    long term,
    long logTimeMillis,
    long number,
    Body body,
    long session) {

  Reply withBody(Body other) {
    return new Reply(outcome, message, index, term, logTimeMillis, number, other, session);
  }

  /** The same reply, with the session that was opened. */
  Reply withSession(long opened) {
    return new Reply(outcome, message, index, term, logTimeMillis, number, body, opened);
  }
}
