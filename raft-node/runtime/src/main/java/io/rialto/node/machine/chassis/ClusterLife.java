package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;

/**
 * A life of the cluster begins: with its first entry, with the one that brings the rows into the
 * fifth form, or with the first after a restore. What clients were told in another life says
 * nothing about this one.
 *
 * @param id tells this life from others; never 0
 * @param firstSession ids of sessions count up from here
 * @param endsSessions whether all open sessions end, since they belong to what was restored
 */
public record ClusterLife(long id, long firstSession, boolean endsSessions) {

  /** Clients read ids of lives as JSON numbers, which are exact up to here. */
  public static final long ID_MAX = (1L << 53) - 1;

  /** Ids of sessions begin between these: above all that earlier forms have given. */
  public static final long FIRST_SESSION_MIN = 1L << 40;

  /**
   * The bits from here to the 53rd are free for a group's number, in ids of sessions and in running
   * transaction numbers; clients that read them as JSON have no more.
   */
  public static final long FIRST_SESSION_MAX = 1L << 44;

  /** The id of the life that the rows belong to; 0 if they have no fifth form. */
  public static long idIn(StateReader reader) {
    byte[] row = reader.get(Table.META, Keys.LIFE);
    return row == null ? 0 : new RowDecoder(row).number();
  }
}
