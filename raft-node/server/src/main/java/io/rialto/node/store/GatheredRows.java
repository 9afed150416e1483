package io.rialto.node.store;

import io.rialto.node.machine.rows.Changes;
import io.rialto.node.machine.rows.Table;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * All rows that have not reached the database: those that entries go on changing, and those that
 * are being written and change no more. So entries are applied while rows are written.
 *
 * <p>Any thread; but only one at a time may write them to the database.
 */
final class GatheredRows {
  // Guarded by this; what is leaving is only read.
  private UnwrittenRows changing = new UnwrittenRows();
  private UnwrittenRows leaving;

  /**
   * The rows of the last write, which stay until the next one needs their memory. So a row that
   * changes all the time is never read from the database. Null during a write.
   */
  private UnwrittenRows written = new UnwrittenRows();

  /**
   * Takes one entry's changes.
   *
   * @return about how many bytes have been gathered since the last write began
   */
  synchronized long add(Changes changes) {
    changing.add(changes);
    return changing.bytes();
  }

  /** The row's newest value if it is in memory, none if only the database can tell. */
  synchronized Found find(Table table, byte[] key) {
    if (changing.contains(table, key)) {
      return new Found(changing.value(table, key));
    }
    UnwrittenRows older = leaving == null ? written : leaving;
    return older.contains(table, key) ? new Found(older.value(table, key)) : null;
  }

  synchronized boolean hasRowsOf(Table table) {
    return changing.hasRowsOf(table) || (leaving != null && leaving.hasRowsOf(table));
  }

  /** The table's rows of a range that are among these, deleted ones with a null value. */
  synchronized NavigableMap<byte[], byte[]> range(Table table, byte[] from, byte[] to) {
    NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    if (leaving != null) {
      leaving.copyRange(table, from, to, rows);
    }
    changing.copyRange(table, from, to, rows);
    return rows;
  }

  /**
   * @param value null if the row is deleted
   */
  record Found(byte[] value) {}

  /** Before a write: the rows of the last one if it failed, else null. */
  synchronized UnwrittenRows unfinished() {
    return leaving;
  }

  /**
   * Begins a write of all that is here now; null if there is nothing. The last one must be over.
   */
  synchronized UnwrittenRows leave() {
    if (!changing.isEmpty()) {
      leaving = changing;
      changing = written;
      changing.clear();
      written = null;
    }
    return leaving;
  }

  /** What was leaving is in the database. */
  synchronized void left() {
    written = leaving;
    leaving = null;
  }

  /** The database may have changed otherwise than by a write of these rows. */
  synchronized void forgetWritten() {
    if (written != null) {
      written.clear();
    }
  }
}
