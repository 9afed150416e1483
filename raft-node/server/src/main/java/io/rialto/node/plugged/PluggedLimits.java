package io.rialto.node.plugged;

/**
 * Bounds of a machine that is plugged in. They decide what it answers, also to earlier entries of
 * its log.
 */
final class PluggedLimits {

  /** Characters in a key. */
  static final int KEY_LENGTH_MAX = 256;

  /** A row. */
  static final int ROW_BYTES_MAX = 262_144;

  /** All rows that the commands of one log entry change: they are in memory together. */
  static final int ENTRY_ROW_BYTES_MAX = 33_554_432;

  /** The reply to a command, which is kept for duplicates. */
  static final int REPLY_BYTES_MAX = 2_048;

  /** So many characters of a rejection are kept. */
  static final int REJECTION_LENGTH_MAX = 256;

  /** The reply to a query. */
  static final int QUERY_REPLY_BYTES_MAX = 1_048_576;

  /**
   * A jar, with its libraries: it is part of the replicated state. A new cluster does not start
   * with a larger one, and an upgrade refuses it.
   */
  static final int JAR_BYTES_MAX = 33_554_432;

  /** A rule that has run for so long is reported as hanging. It is not stopped. */
  static final long RULE_HANG_MILLIS = 5_000;

  /** So many frames of its stack trace are shown. */
  static final int HANG_FRAMES_MAX = 32;

  private PluggedLimits() {}
}
