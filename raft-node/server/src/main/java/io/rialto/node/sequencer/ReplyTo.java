package io.rialto.node.sequencer;

import io.rialto.node.machine.chassis.Result;

/**
 * Who waits for an operation's answer. Exactly one of the two is called, once, by the responder.
 */
public interface ReplyTo {

  /** The machine's answer. */
  void settled(Result result);

  /** The ingress's own answer. */
  void refused(Refusal refusal);
}
