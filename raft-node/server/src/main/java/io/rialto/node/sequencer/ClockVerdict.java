package io.rialto.node.sequencer;

/** What the other nodes' clocks say of a time. */
public enum ClockVerdict {
  /** It is close to the clocks of a majority. */
  WITHIN,
  /** Too few clocks are known. */
  UNKNOWN,
  /** So many clocks are far from it that no majority can be close. */
  OUTSIDE
}
