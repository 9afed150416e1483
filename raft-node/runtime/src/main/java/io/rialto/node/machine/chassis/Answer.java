package io.rialto.node.machine.chassis;

/**
 * What a rule says to a command, before it is placed in the log's order: a {@link Reply} without
 * index, time and number.
 */
public record Answer(Outcome outcome, String message, Body body) {

  /** Done, and nothing to say about it. */
  public static Answer done() {
    return done(Body.NONE);
  }

  public static Answer done(Body body) {
    return new Answer(Outcome.OK, "", body);
  }

  /** Rejected; the message is the rule that failed and the figures behind it. */
  public static Answer rejected(Outcome outcome, String figures) {
    return rejected(outcome, figures, Body.NONE);
  }

  public static Answer rejected(Outcome outcome, String figures, Body body) {
    return new Answer(outcome, outcome + ": " + figures, body);
  }

  public boolean isRejected() {
    return outcome != Outcome.OK;
  }

  /** The reply to an operation of an entry; number 0 if it is no executed command. */
  public Reply reply(Moment moment, long number) {
    return new Reply(
        outcome, message, moment.index(), moment.term(), moment.logTimeMillis(), number, body, 0);
  }
}
