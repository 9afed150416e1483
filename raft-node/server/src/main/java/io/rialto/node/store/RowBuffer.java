package io.rialto.node.store;

import io.rialto.node.machine.rows.Table;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The changed rows of one table, in a byte array with a hash index. Rows stay here for about as
 * long as the garbage collector needs to promote an object, so they are not objects. One thread at
 * a time may change it; while none does, any number may read.
 */
final class RowBuffer {

  // A record is this header, the key, and room for the value.
  private static final int KEY_LENGTH = 0;
  private static final int VALUE_LENGTH = 4;
  private static final int VALUE_ROOM = 8;
  private static final int HEADER_BYTES = 12;

  /** What a row takes beside its key and value: the header, and a slot of a half-full index. */
  static final int ROW_BYTES = HEADER_BYTES + 2 * Long.BYTES;

  /** As a value's length: the row is to be deleted from the database. */
  private static final int DELETED = -1;

  /** As a value's length: the record stands for nothing any more. */
  private static final int VOID = -2;

  private static final int NONE = -1;
  private static final int BYTES_MIN = 256;
  private static final int SLOTS_MIN = 16;

  /** A buffer that was mostly unused so many times in a row gives its memory back. */
  private static final int UNDERUSES_MAX = 3;

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());

  private final boolean isWrittenOnce;
  private byte[] records = new byte[BYTES_MIN];
  private int end;

  /** With linear probing. A slot holds a key's hash and its record's offset plus 1; 0 is free. */
  private long[] slots = new long[SLOTS_MIN];

  private int keys;
  private int underuses;

  /** The offsets of the records before {@link #sortedEnd}, by key. Scans extend it. */
  private int[] sorted = {};

  private int sortedCount;
  private int sortedEnd;

  RowBuffer(Table table) {
    isWrittenOnce = table.isWrittenOnce();
  }

  /** A null value deletes the row. */
  void put(byte[] key, byte[] value) {
    int hash = hash(key);
    int slot = slotOf(key, hash);
    int at = offsetIn(slots[slot]);
    int needed = value == null ? 0 : value.length;
    // Such a key has only one row in its life, so the database does not have it.
    boolean wasNeverStored = isWrittenOnce && at != NONE && field(at, VALUE_LENGTH) >= 0;
    if (at == NONE) {
      keys++;
      at = append(key, needed);
    } else if (needed > field(at, VALUE_ROOM) || field(at, VALUE_LENGTH) == VOID) {
      // A void record stays so, because the sorted offsets may have left it out.
      INT.set(records, at + VALUE_LENGTH, VOID);
      at = append(key, needed + needed / 2);
    }
    slots[slot] = ((long) hash << Integer.SIZE) | (at + 1);
    if (value == null) {
      INT.set(records, at + VALUE_LENGTH, wasNeverStored ? VOID : DELETED);
    } else {
      INT.set(records, at + VALUE_LENGTH, value.length);
      System.arraycopy(value, 0, records, keyEnd(at), value.length);
    }
    if (2 * keys > slots.length) {
      growIndex();
    }
  }

  boolean contains(byte[] key) {
    int at = find(key);
    return at != NONE && field(at, VALUE_LENGTH) != VOID;
  }

  /** Null if the row is deleted, or not here. */
  byte[] value(byte[] key) {
    int at = find(key);
    return at == NONE ? null : valueAt(at);
  }

  /**
   * Visits a range in key order, deleted rows with a null value.
   *
   * @param to exclusive; null for the table's end
   */
  void scan(byte[] from, byte[] to, BiConsumer<byte[], byte[]> visitor) {
    sortNewRecords();
    for (int rank = rank(from, 0, from.length, sortedCount);
        rank < sortedCount && (to == null || compare(sorted[rank], to) < 0);
        rank++) {
      int at = sorted[rank];
      if (field(at, VALUE_LENGTH) != VOID) {
        visitor.accept(Arrays.copyOfRange(records, at + HEADER_BYTES, keyEnd(at)), valueAt(at));
      }
    }
  }

  /** Of several readers, only the first finds anything to do. */
  private synchronized void sortNewRecords() {
    if (sortedEnd == end) {
      return;
    }
    List<Integer> offsets = new ArrayList<>();
    for (int at = sortedEnd; at < end; at = keyEnd(at) + field(at, VALUE_ROOM)) {
      if (field(at, VALUE_LENGTH) != VOID) {
        offsets.add(at);
      }
    }
    // Each entry's rows came sorted, so this mostly merges.
    offsets.sort((one, other) -> compare(one, records, other + HEADER_BYTES, keyEnd(other)));
    if (sortedCount + offsets.size() > sorted.length) {
      sorted = Arrays.copyOf(sorted, 2 * sortedCount + offsets.size());
    }
    int unmoved = sortedCount;
    for (int added = offsets.size() - 1; added >= 0; added--) {
      int at = offsets.get(added);
      int rank = rank(records, at + HEADER_BYTES, keyEnd(at), unmoved);
      System.arraycopy(sorted, rank, sorted, rank + added + 1, unmoved - rank);
      sorted[rank + added] = at;
      unmoved = rank;
    }
    sortedCount += offsets.size();
    sortedEnd = end;
  }

  /** How many of the first sorted records come before a key, which is a part of an array. */
  private int rank(byte[] key, int from, int to, int count) {
    int low = 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(sorted[middle], key, from, to) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The memory in use, including that of void records. */
  long bytes() {
    return end + (long) keys * (ROW_BYTES - HEADER_BYTES);
  }

  void clear() {
    underuses = records.length > 8L * Math.max(end, BYTES_MIN) ? underuses + 1 : 0;
    if (underuses >= UNDERUSES_MAX) {
      records = new byte[BYTES_MIN];
      slots = new long[SLOTS_MIN];
      sorted = new int[0];
    } else if (keys > 0) {
      Arrays.fill(slots, 0);
    }
    end = 0;
    keys = 0;
    sortedCount = 0;
    sortedEnd = 0;
  }

  private int find(byte[] key) {
    return offsetIn(slots[slotOf(key, hash(key))]);
  }

  /** The key's slot, or the free one where it belongs. */
  private int slotOf(byte[] key, int hash) {
    int slot = hash & (slots.length - 1);
    while (slots[slot] != 0
        && (hashIn(slots[slot]) != hash || compare(offsetIn(slots[slot]), key) != 0)) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  private void growIndex() {
    long[] smaller = slots;
    slots = new long[2 * smaller.length];
    for (long content : smaller) {
      if (content != 0) {
        int slot = hashIn(content) & (slots.length - 1);
        while (slots[slot] != 0) {
          slot = (slot + 1) & (slots.length - 1);
        }
        slots[slot] = content;
      }
    }
  }

  private int append(byte[] key, int valueRoom) {
    int at = end;
    end = Math.addExact(at, HEADER_BYTES + key.length + valueRoom);
    if (end > records.length) {
      records = Arrays.copyOf(records, Math.max(end, records.length + records.length / 2));
    }
    INT.set(records, at + KEY_LENGTH, key.length);
    INT.set(records, at + VALUE_ROOM, valueRoom);
    System.arraycopy(key, 0, records, at + HEADER_BYTES, key.length);
    return at;
  }

  private byte[] valueAt(int at) {
    int length = field(at, VALUE_LENGTH);
    return length < 0 ? null : Arrays.copyOfRange(records, keyEnd(at), keyEnd(at) + length);
  }

  private int compare(int at, byte[] key) {
    return compare(at, key, 0, key.length);
  }

  private int compare(int at, byte[] key, int from, int to) {
    return Arrays.compareUnsigned(records, at + HEADER_BYTES, keyEnd(at), key, from, to);
  }

  private int keyEnd(int at) {
    return at + HEADER_BYTES + field(at, KEY_LENGTH);
  }

  private int field(int at, int field) {
    return (int) INT.get(records, at + field);
  }

  private static int offsetIn(long slot) {
    return (int) slot - 1;
  }

  private static int hashIn(long slot) {
    return (int) (slot >>> Integer.SIZE);
  }

  private static int hash(byte[] key) {
    return hashIn(KeyHash.of(key));
  }
}
