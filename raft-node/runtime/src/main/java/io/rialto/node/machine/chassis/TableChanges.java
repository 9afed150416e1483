package io.rialto.node.machine.chassis;

import io.rialto.node.machine.rows.EmptyRanges;
import io.rialto.node.machine.rows.KeyRange;
import io.rialto.node.machine.rows.MergedScan;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the current entry has changed in one table of {@link Rows}. */
final class TableChanges {
  private final Table table;
  private final StateReader stored;

  /** A null value deletes. */
  private final TreeMap<byte[], byte[]> changed = new TreeMap<>(Arrays::compareUnsigned);

  /**
   * Takes the place of {@link #changed} in the tables of client ids and request ids, unless the
   * entry scans them. Each command looks there several times, which costs less than in a tree.
   * Otherwise null.
   */
  private Map<Key, byte[]> unsorted;

  /** Comparable, so that ids with equal hashes cannot make the map slow. */
  @SuppressWarnings("ArrayRecordComponent") // Compared by content.
  private record Key(byte[] bytes) implements Comparable<Key> {
    @Override
    public boolean equals(Object other) {
      return other instanceof Key key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(bytes);
    }

    @Override
    public int compareTo(Key other) {
      return Arrays.compareUnsigned(bytes, other.bytes);
    }
  }

  private static final byte[] UNCHANGED = {};

  private final List<MergedScan> runningScans = new ArrayList<>();

  /** Without these, each command that takes a queue's first row would pass all that were taken. */
  private EmptyRanges emptied = EmptyRanges.NONE;

  TableChanges(Table table, StateReader stored) {
    this.table = table;
    this.stored = stored;
    beginUnsorted();
  }

  private void beginUnsorted() {
    unsorted = table == Table.CLIENT_IDS || table == Table.REQUESTS ? new LinkedHashMap<>() : null;
  }

  private void sort() {
    if (unsorted != null) {
      unsorted.forEach((key, value) -> changed.put(key.bytes(), value));
      unsorted = null;
    }
  }

  @SuppressWarnings("ReferenceEquality") // UNCHANGED is a sentinel.
  byte[] get(byte[] key) {
    if (unsorted != null) {
      byte[] value = unsorted.getOrDefault(new Key(key), UNCHANGED);
      return value == UNCHANGED ? stored.get(table, key) : value;
    }
    byte[] value = changed.get(key);
    return value != null || changed.containsKey(key) ? value : stored.get(table, key);
  }

  void scan(KeyRange range, StateReader.RowVisitor visitor) {
    sort();
    if (!touches(range)) {
      stored.scan(table, range.from(), range.to(), visitor);
      return;
    }
    MergedScan scan =
        new MergedScan(changed, range, visitor, found -> emptied = emptied.with(found));
    runningScans.add(scan);
    try {
      scan.run(stored, table, emptied);
    } finally {
      runningScans.remove(scan);
    }
  }

  private boolean touches(KeyRange range) {
    return !range.of(changed).isEmpty();
  }

  void put(byte[] key, byte[] value) {
    if (unsorted != null) {
      unsorted.put(new Key(key), value);
      return;
    }
    tellScans(key);
    if (!emptied.equals(EmptyRanges.NONE)) {
      emptied = emptied.cutAt(List.of(key), this::touches);
    }
    if (changed.put(key, value) != null && table.isWrittenOnce()) {
      throw new IllegalStateException("a second row of " + table + " with the same key");
    }
  }

  void delete(byte[] key) {
    if (unsorted != null) {
      unsorted.put(new Key(key), null);
      return;
    }
    tellScans(key);
    boolean wasNeverStored = table.isWrittenOnce() && changed.remove(key) != null;
    if (!wasNeverStored) {
      changed.put(key, null);
    }
  }

  private void tellScans(byte[] key) {
    for (int at = 0; at < runningScans.size(); at++) {
      runningScans.get(at).beforeChange(key);
    }
  }

  long bytes() {
    sort();
    return changed.entrySet().stream()
        .mapToLong(row -> new Rows.Row(table, row.getKey(), row.getValue()).bytes())
        .sum();
  }

  /** Moves the changes to a list, in key order. */
  void moveTo(List<Rows.Row> rows) {
    if (unsorted != null) {
      int first = rows.size();
      unsorted.forEach((key, value) -> rows.add(new Rows.Row(table, key.bytes(), value)));
      rows.subList(first, rows.size())
          .sort((one, other) -> Arrays.compareUnsigned(one.key(), other.key()));
    }
    beginUnsorted();
    changed.forEach((key, value) -> rows.add(new Rows.Row(table, key, value)));
    changed.clear();
    emptied = EmptyRanges.NONE;
  }
}
