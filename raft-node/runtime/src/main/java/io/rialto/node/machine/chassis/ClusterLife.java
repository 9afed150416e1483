package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;

/**
 * The start of a cluster incarnation. It is carried by a cluster's first entry, by the entry that
 * raises storage format 4 to 5, and by the first entry after a restore. Replies that clients got
 * from another incarnation say nothing about this one.
 *
 * @param id distinguishes this incarnation from others; never 0
 * @param firstSession session ids count up from here
 * @param endsSessions whether all open sessions end, because they belong to the restored state
 */
public record ClusterLife(long id, long firstSession, boolean endsSessions) {

  /** Clients read incarnation ids as JSON numbers, which are exact up to this value. */
  public static final long ID_MAX = (1L << 53) - 1;

  /** The lower bound of {@code firstSession}, above all session ids of earlier formats. */
  public static final long FIRST_SESSION_MIN = 1L << 40;

  /**
   * The upper bound of {@code firstSession}. In session ids and generated transaction numbers, the
   * higher bits are reserved for a Raft group's number, up to the 53 that JSON keeps exact.
   */
  public static final long FIRST_SESSION_MAX = 1L << 44;

  /** The id of the state's incarnation; 0 before storage format 5. */
  public static long idIn(StateReader reader) {
    byte[] row = reader.get(Table.META, Keys.LIFE);
    return row == null ? 0 : new RowDecoder(row).number();
  }
}
