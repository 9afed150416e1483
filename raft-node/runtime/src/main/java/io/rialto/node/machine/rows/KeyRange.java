package io.rialto.node.machine.rows;

import java.util.Arrays;
import java.util.NavigableMap;

/**
 * Keys of one table, in the order of unsigned bytes.
 *
 * @param to exclusive; null for the table's end
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record KeyRange(byte[] from, byte[] to) {
  /** The very next key. */
  public static byte[] after(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  /** Null stands for the table's end. */
  public static boolean isBefore(byte[] one, byte[] other) {
    return one != null && (other == null || Arrays.compareUnsigned(one, other) < 0);
  }

  boolean isEmpty() {
    return !isBefore(from, to);
  }

  boolean contains(byte[] key) {
    return !isBefore(key, from) && isBefore(key, to);
  }

  /** From the earlier start to the later end. */
  KeyRange span(KeyRange other) {
    return new KeyRange(
        isBefore(from, other.from) ? from : other.from, isBefore(to, other.to) ? other.to : to);
  }

  /** A view of the rows in this range. */
  public <V> NavigableMap<byte[], V> of(NavigableMap<byte[], V> rows) {
    return to == null ? rows.tailMap(from, true) : rows.subMap(from, true, to, false);
  }
}
