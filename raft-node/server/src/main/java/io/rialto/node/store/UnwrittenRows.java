package io.rialto.node.store;

import io.rialto.node.machine.rows.Changes;
import io.rialto.node.machine.rows.KeyRange;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The rows that entries have changed since the database was last written to, each with its newest
 * value. Active accounts change with every entry, so most of what an entry changes is changed again
 * before long, and only the last of it is worth its place in the database. Orders and replies come
 * and go: most of them never reach it.
 *
 * <p>Always holds whole entries. One thread at a time: the owner locks.
 */
final class UnwrittenRows {

  private static final byte[] FIRST_KEY = {};

  private final Map<Table, RowBuffer> tables = new EnumMap<>(Table.class);

  private long bytes;

  UnwrittenRows() {
    for (Table table : Table.values()) {
      tables.put(table, new RowBuffer(table));
    }
  }

  /** Takes one entry's changes. */
  void add(Changes changes) {
    changes.forEach(this::add);
  }

  private void add(Table table, byte[] key, byte[] value) {
    RowBuffer rows = tables.get(table);
    bytes -= rows.bytes();
    rows.put(key, value);
    bytes += rows.bytes();
  }

  /** Whether this row is among them: {@link #value} tells what it is now. */
  boolean contains(Table table, byte[] key) {
    return tables.get(table).contains(key);
  }

  /** The row's newest value, null if it is deleted. */
  byte[] value(Table table, byte[] key) {
    return tables.get(table).value(key);
  }

  /**
   * Puts the table's rows of a range into a map, deleted ones with a null value.
   *
   * @param to exclusive; null for the table's end
   */
  void copyRange(Table table, byte[] from, byte[] to, Map<byte[], byte[]> into) {
    tables.get(table).scan(from, to, into::put);
  }

  /** The keys of a range that have a row, in order. */
  List<byte[]> keysPut(Table table, KeyRange range) {
    List<byte[]> keys = new ArrayList<>();
    tables
        .get(table)
        .scan(
            range.from(),
            range.to(),
            (key, value) -> {
              if (value != null) {
                keys.add(key);
              }
            });
    return keys;
  }

  boolean hasRowsOf(Table table) {
    return tables.get(table).bytes() > 0;
  }

  /** About what they take. */
  long bytes() {
    return bytes;
  }

  boolean isEmpty() {
    return bytes == 0;
  }

  /**
   * Visits each row in the database's order, which takes sorted rows more quickly; null deletes.
   */
  void forEach(Changes.RowWriter writer) {
    tables.forEach(
        (table, rows) ->
            rows.scan(FIRST_KEY, null, (key, value) -> writer.write(table, key, value)));
  }

  void clear() {
    tables.values().forEach(RowBuffer::clear);
    bytes = 0;
  }
}
