package io.rialto.node.store;

import io.rialto.node.machine.rows.EmptyRanges;
import io.rialto.node.machine.rows.KeyRange;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.StateReader.RowVisitor;
import io.rialto.node.machine.rows.Table;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Remembers where the database has many tombstones and no row. RocksDB keeps a tombstone for each
 * deleted key until a compaction drops it, and its iterators step over them one by one. A queue
 * that has delivered 100,000 jobs would take 100,000 steps to find its first row. So when a scan
 * passes 16 or more tombstones between two rows, the range is remembered, and later scans jump over
 * it. A new row cuts the range in two. The runtime's {@code TableChanges} does the same for the
 * rows that an entry has deleted itself.
 *
 * <p>The ranges are a cache in memory, and change no result. After a restart or a snapshot install,
 * the first scan of each range steps through it again. A table has at most 4,096 of them; beyond
 * that, half are forgotten and found again when they are needed.
 *
 * <p>Scans find the ranges, and writes cut them. A range is cut just after the write, while the new
 * rows are still among the {@link GatheredRows}. So who looks there first misses none. Thread-safe.
 */
final class TombstoneRanges {
  /** A check ends at this many rows: the range has filled since a scan found it empty. */
  private static final int CHECKED_ROWS_MAX = 1_024;

  private final RowReader latest;
  private volatile Map<Table, EmptyRanges> known = Map.of();

  /** Guarded by this. */
  private final List<Candidate> candidates = new ArrayList<>();

  /** A range that is being checked, and that writes cut meanwhile. */
  private static final class Candidate {
    final Table table;
    EmptyRanges pieces;

    Candidate(Table table, KeyRange range) {
      this.table = table;
      pieces = EmptyRanges.NONE.with(range);
    }
  }

  /**
   * Begins without ranges.
   *
   * @param latest reads the newest rows
   */
  TombstoneRanges(RowReader latest) {
    this.latest = latest;
  }

  /** Immutable, and true until the next write. */
  Map<Table, EmptyRanges> now() {
    return known;
  }

  /**
   * A reader whose scans jump over ranges, and report new ones here.
   *
   * @param ranges must be true of the rows that are read
   */
  StateReader skipping(RowReader rows, Supplier<Map<Table, EmptyRanges>> ranges) {
    return new StateReader() {
      @Override
      public byte[] get(Table table, byte[] key) {
        return rows.get(table, key);
      }

      @Override
      public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        EmptyRanges empty = ranges.get().getOrDefault(table, EmptyRanges.NONE);
        rows.scan(
            table, new KeyRange(from, to), visitor, empty, found -> check(table, found, rows));
      }
    };
  }

  /** The scan may have read older rows, so the range is read again. No write waits for that. */
  private void check(Table table, KeyRange range, RowReader finder) {
    Candidate candidate = new Candidate(table, range);
    synchronized (this) {
      candidates.add(candidate);
    }
    try {
      List<byte[]> keys = new ArrayList<>();
      latest
          .failingLike(finder)
          .scan(
              table,
              range,
              (key, row) -> keys.add(key) && keys.size() < CHECKED_ROWS_MAX,
              of(table),
              found -> {});
      if (keys.size() < CHECKED_ROWS_MAX) {
        accept(candidate, keys);
      }
    } finally {
      synchronized (this) {
        candidates.remove(candidate);
      }
    }
  }

  private synchronized void accept(Candidate candidate, List<byte[]> keysWithRows) {
    for (KeyRange piece : cut(candidate.table, candidate.pieces, keysWithRows).list()) {
      set(candidate.table, of(candidate.table).with(piece));
    }
  }

  /** The database has taken these rows. */
  synchronized void written(UnwrittenRows rows) {
    known.forEach((table, ranges) -> set(table, cut(table, ranges, rows)));
    for (Candidate candidate : candidates) {
      candidate.pieces = cut(candidate.table, candidate.pieces, rows);
    }
  }

  private EmptyRanges cut(Table table, EmptyRanges ranges, UnwrittenRows rows) {
    return ranges.span().map(span -> cut(table, ranges, rows.keysPut(table, span))).orElse(ranges);
  }

  private EmptyRanges cut(Table table, EmptyRanges ranges, List<byte[]> keys) {
    return ranges.cutAt(keys, piece -> latest.hasManyTombstones(table, piece));
  }

  private EmptyRanges of(Table table) {
    return known.getOrDefault(table, EmptyRanges.NONE);
  }

  private void set(Table table, EmptyRanges ranges) {
    if (!ranges.equals(of(table))) {
      Map<Table, EmptyRanges> next = new EnumMap<>(Table.class);
      next.putAll(known);
      next.put(table, ranges);
      known = next;
    }
  }
}
