package io.rialto.node.machine.trading;

import io.rialto.node.machine.rows.RowDecoder;
import io.rialto.node.machine.rows.RowEncoder;
import io.rialto.node.machine.rows.Table;

/**
 * What an account has in rows of its own. How many there are stands in the account's row; what they
 * are is read when it is first asked for, or comes back with a packed account.
 *
 * @param <T> the rows in memory
 */
abstract class CountedRows<T> {
  /** Of more rows than this, a command that needs one does not read the others. */
  static final int READ_TOGETHER_MAX = 256;

  /** About what a row takes as objects. */
  static final int ROW_HEAP_BYTES = 128;

  final UserRows rows;
  private final String what;
  private long count;

  /** Null if there are none or they have not been read. */
  private T held;

  /** What was held when the account was packed, until it is asked for; else null. */
  private byte[] packed;

  /**
   * So many, not read.
   *
   * @param what they are, for messages
   */
  CountedRows(UserRows rows, String what, long count) {
    this.rows = rows;
    this.what = what;
    this.count = count;
  }

  abstract Table table();

  abstract T none();

  /**
   * Puts each row that it visits into what is empty so far: a side's in key order, if it has one.
   */
  abstract UserRows.Visitor into(T empty);

  /** Writes all of them. */
  abstract void pack(T some, RowEncoder to);

  /** Those that were packed. */
  abstract T unpack(RowDecoder packed, long count);

  abstract long size(T some);

  abstract T copyOf(T some);

  final long count() {
    return count;
  }

  final boolean isEmpty() {
    return count == 0;
  }

  /** What there is, read by now. */
  final T held() {
    if (held == null) {
      T read = packed == null ? none() : unpack(new RowDecoder(packed), count);
      if (packed == null && count > 0) {
        rows.scan(table(), into(read));
      }
      check(read);
      held = read;
      packed = null;
    }
    return held;
  }

  /**
   * Whether single rows are read and written without {@link #held}. Never where changes are written
   * nowhere, because only memory has those.
   */
  final boolean isUsedByRow() {
    return held == null && packed == null && count > READ_TOGETHER_MAX && !rows.isCopy();
  }

  /** Counts rows that came or went while it {@link #isUsedByRow}. */
  final void changedBy(int more) {
    count += more;
  }

  /** About the heap that {@link #unload} frees. */
  final long heapBytes() {
    return held != null ? count * ROW_HEAP_BYTES : packed == null ? 0 : packed.length;
  }

  /**
   * Forgets what was read. Every change is in the rows at once, so this is safe within an entry.
   */
  final void unload() {
    held = null;
    packed = null;
  }

  /** Throws if what was read is not what the account's row says. */
  void check(T read) {
    if (size(read) != count) {
      throw rows.disagree(what, size(read), count);
    }
  }

  /** Writes what is held, if it has been read. */
  final void pack(RowEncoder to) {
    if (packed != null) {
      to.block(packed);
    } else if (held == null || count == 0) {
      to.number(0);
    } else {
      RowEncoder all = new RowEncoder();
      pack(held, all);
      to.block(all);
    }
  }

  /** Takes over what was held when it was packed. */
  final void unpack(RowDecoder from) {
    byte[] all = from.block();
    packed = all.length == 0 ? null : all;
  }

  /** Counts what is held after it has changed. */
  final void changed() {
    count = size(held);
    if (count == 0) {
      held = null;
    }
  }

  /** Takes over what another of the same user holds; what it has not read is read again. */
  final void takeCopyOf(CountedRows<T> other) {
    count = other.count;
    packed = other.packed;
    held = other.held == null ? null : copyOf(other.held);
  }
}
