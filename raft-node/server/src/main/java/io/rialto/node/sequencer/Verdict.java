package io.rialto.node.sequencer;

/** What a state machine says of a command before the log. */
public sealed interface Verdict permits Request, Refusal {}
