package io.rialto.node.store;

import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.StateReader.RowVisitor;
import io.rialto.node.machine.rows.Table;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An immutable copy of the small tables that every call reads, as the database holds them. Without
 * it, most of a read's time goes to looking for these rows in each of the database's files.
 */
final class ResidentRows {

  private static final Logger LOG = LoggerFactory.getLogger(ResidentRows.class);

  private static final List<Table> TABLES = List.of(Table.META, Table.ROUNDS);
  private static final byte[] FIRST_KEY = {};

  private final Map<Table, NavigableMap<byte[], byte[]>> tables = new EnumMap<>(Table.class);

  private ResidentRows() {}

  /**
   * A table that cannot be scanned stays in the database, where only reads that meet the damage
   * fail.
   */
  static ResidentRows of(StateReader database) {
    ResidentRows copy = new ResidentRows();
    for (Table table : TABLES) {
      NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
      try {
        database.scan(
            table,
            FIRST_KEY,
            null,
            (key, value) -> {
              rows.put(key, value);
              return true;
            });
        copy.tables.put(table, rows);
      } catch (StoreException e) {
        LOG.warn("{} is not kept in memory: {}", table, e.getMessage());
      }
    }
    return copy;
  }

  ResidentRows after(UnwrittenRows written) {
    ResidentRows next = new ResidentRows();
    for (Table table : tables.keySet()) {
      NavigableMap<byte[], byte[]> rows = new TreeMap<>(tables.get(table));
      written.copyRange(table, FIRST_KEY, null, rows);
      rows.values().removeIf(Objects::isNull);
      next.tables.put(table, rows);
    }
    return next;
  }

  /**
   * Reads these tables from the copy that is current at each read, and all others from the
   * database.
   */
  record Reader(Supplier<ResidentRows> current, StateReader database) implements StateReader {

    @Override
    public byte[] get(Table table, byte[] key) {
      NavigableMap<byte[], byte[]> rows = current.get().tables.get(table);
      return rows == null ? database.get(table, key) : rows.get(key);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
      NavigableMap<byte[], byte[]> rows = current.get().tables.get(table);
      if (rows == null) {
        database.scan(table, from, to, visitor);
        return;
      }
      for (Map.Entry<byte[], byte[]> row : rows.tailMap(from).entrySet()) {
        boolean isInRange = to == null || Arrays.compareUnsigned(row.getKey(), to) < 0;
        if (!isInRange || !visitor.visit(row.getKey(), row.getValue())) {
          return;
        }
      }
    }
  }
}
