package io.rialto.machine.plugin;

import io.rialto.machine.Service;
import io.rialto.machine.ServiceV2;

/**
 * The bounds of a service's rules, on a node and in a unit test. Most decide results, also of
 * earlier entries.
 */
public final class RuleLimits {
  /** Characters in a key. */
  public static final int KEY_LENGTH_MAX = 256;

  /** A row. */
  public static final int ROW_BYTES_MAX = 262_144;

  /**
   * All rows that the commands of one log entry change: they are in memory together. At API level
   * 2, those of one command.
   */
  public static final int ENTRY_ROW_BYTES_MAX = 33_554_432;

  /** The reply to a command, which is kept for duplicates. */
  public static final int REPLY_BYTES_MAX = 2_048;

  /** So many characters of a rejection are kept. */
  public static final int REJECTION_LENGTH_MAX = 256;

  /** The reply to a query. */
  public static final int QUERY_REPLY_BYTES_MAX = 1_048_576;

  /** At API level 2, an entry whose commands have changed so much sends further ones back. */
  public static final int ENTRY_FULL_BYTES = 16_777_216;

  /** The reason of a rejection. */
  public static final int REASON_LENGTH_MAX = 64;

  /** The prefixes that one query waits for. */
  public static final int AWAITED_PREFIXES_MAX = 16;

  /** A longer step of log time is an outage. An idle leader writes an entry every second. */
  public static final long ENTRY_GAP_MILLIS_MAX = 2_000;

  /** An entry that only a deadline asks for follows the one before no sooner. */
  public static final long DUE_PAUSE_MILLIS_MIN = 10;

  private RuleLimits() {}

  /** The largest request. Clients have the same numbers in {@code ShapeLimits}. */
  public static int requestBytesMax(Service service) {
    return service instanceof ServiceV2 ? 65_536 : 2_048;
  }
}
