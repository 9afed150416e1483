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
   * The rows that one command changes. At API level 1 before storage format 9, those of all
   * commands of one log entry.
   */
  public static final int ENTRY_ROW_BYTES_MAX = 33_554_432;

  /** The reply to a command, which is kept for duplicates. */
  public static final int REPLY_BYTES_MAX = 2_048;

  /** So many characters of a rejection are kept. */
  public static final int REJECTION_LENGTH_MAX = 256;

  /** The reply to a query. */
  public static final int QUERY_REPLY_BYTES_MAX = 1_048_576;

  /**
   * An entry whose commands have taken so much memory leaves further ones for a later entry. Before
   * storage format 9, only at API level 2, and only the keys and values of changed rows count.
   */
  public static final int ENTRY_FULL_BYTES = 16_777_216;

  /** What a changed row takes beside its key and value, in the entry and in watches. */
  public static final int ROW_OVERHEAD_BYTES = 256;

  /** From storage format 9 on, an entry is also full after so many reads and writes of rows. */
  public static final int ENTRY_FULL_ROW_ACCESSES = 131_072;

  /** Each so many bytes of a row count as a further access. */
  public static final int ROW_ACCESS_BYTES = 4_096;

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
