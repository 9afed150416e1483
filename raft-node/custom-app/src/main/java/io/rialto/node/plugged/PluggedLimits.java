package io.rialto.node.plugged;

/** A node's bounds for a custom state machine, beside the {@link RuleLimits}. */
final class PluggedLimits {

  /**
   * The jar with its libraries, which is part of the replicated state. A new cluster does not start
   * with a larger one, and an upgrade refuses it.
   *
   * @see "Limits: Custom state machines"
   */
  static final int JAR_BYTES_MAX = 33_554_432;

  /** So many incompatible changes of a schema are listed; the rest are counted. */
  static final int SCHEMA_CHANGES_MAX = 100;

  /** A rule that has run for so long is reported as hanging. It is not stopped. */
  static final long RULE_HANG_MILLIS = 5_000;

  /** So many frames of its stack trace are shown. */
  static final int HANG_FRAMES_MAX = 32;

  private PluggedLimits() {}
}
