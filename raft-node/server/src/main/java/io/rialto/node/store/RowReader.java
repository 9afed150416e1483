package io.rialto.node.store;

import io.rialto.node.machine.rows.EmptyRanges;
import io.rialto.node.machine.rows.KeyRange;
import io.rialto.node.machine.rows.SkippingScan;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.StateReader.RowVisitor;
import io.rialto.node.machine.rows.Table;
import java.util.function.Consumer;
import java.util.function.Function;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Status;

/** Reads rows: the newest ones, or those of the snapshot that the read options name. */
final class RowReader implements StateReader {
  /** RocksDB steps over a few older versions of a key, and seeks past the rest. */
  private static final long STEPS_PER_KEY_MAX = 12;

  /** {@link #visitKeys} stops at the first row after so many steps. */
  private static final int PART_STEPS_MAX = 8_192;

  /** It gives up within a longer run of tombstones. */
  static final int PART_TOMBSTONE_RUN_MAX = 1 << 17;

  private final RocksDB database;
  private final Function<Table, ColumnFamilyHandle> families;
  private final ReadOptions options;
  private final Consumer<StoreException> failed;

  RowReader(
      RocksDB database,
      Function<Table, ColumnFamilyHandle> families,
      ReadOptions options,
      Consumer<StoreException> failed) {
    this.failed = failed;
    this.database = database;
    this.families = families;
    this.options = options;
  }

  /** A failure of the apply thread's read means more than that of a view's. */
  RowReader failingLike(RowReader other) {
    return new RowReader(database, families, options, other.failed);
  }

  @Override
  public byte[] get(Table table, byte[] key) {
    try {
      return database.get(families.apply(table), options, RowKeys.stored(table, key));
    } catch (RocksDBException e) {
      throw failure("cannot read a row of " + table, e);
    }
  }

  @Override
  public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
    scan(table, new KeyRange(from, to), visitor, EmptyRanges.NONE, found -> {});
  }

  /** As a {@link SkippingScan}. */
  void scan(
      Table table,
      KeyRange range,
      RowVisitor visitor,
      EmptyRanges known,
      Consumer<KeyRange> foundEmpty) {
    SkippingScan scan = new SkippingScan(range, visitor, foundEmpty);
    scan.run(known, part -> read(table, part, scan));
  }

  private void read(Table table, KeyRange part, SkippingScan scan) {
    try (Cursor cursor = new Cursor(table, part, 0)) {
      RocksIterator rows = cursor.rows;
      scan.skip(cursor.seek());
      while (rows.isValid() && scan.visit(RowKeys.row(rows.key()), rows.value())) {
        scan.skip(cursor.next());
      }
      rows.status();
    } catch (RocksDBException e) {
      throw failure("cannot scan " + table, e);
    }
  }

  /**
   * Visits keys in order, for a bounded number of steps over rows and tombstones.
   *
   * @return the key at which to go on, which is {@code from} if too many tombstones follow it; null
   *     at the table's end
   */
  byte[] visitKeys(Table table, byte[] from, Consumer<byte[]> visitor) {
    byte[] next = from;
    try (Cursor cursor = new Cursor(table, new KeyRange(from, null), PART_TOMBSTONE_RUN_MAX)) {
      long steps = cursor.seek();
      while (cursor.rows.isValid()) {
        byte[] key = RowKeys.row(cursor.rows.key());
        visitor.accept(key);
        next = KeyRange.after(key);
        if (++steps >= PART_STEPS_MAX) {
          return next;
        }
        steps += cursor.next();
      }
      cursor.rows.status();
      return null;
    } catch (RocksDBException e) {
      if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete) {
        return next;
      }
      throw failure("cannot scan " + table, e);
    }
  }

  /** Whether a range without rows takes many steps to pass. Finding out takes few. */
  boolean hasManyTombstones(Table table, KeyRange range) {
    try (Cursor cursor = new Cursor(table, range, STEPS_PER_KEY_MAX * SkippingScan.STEPS_MIN)) {
      return cursor.seek() >= SkippingScan.STEPS_MIN;
    }
  }

  /** An iterator whose moves return the number of tombstones that they have stepped over. */
  private final class Cursor implements AutoCloseable {
    private final byte[] start;
    private final Slice end;
    private final ReadOptions bounded;
    private final RocksIterator rows;

    // RocksDB keeps both for each thread.
    private final PerfLevel levelBefore = database.getPerfLevel();
    private final PerfContext counters = database.getPerfContext();

    /** A move gives up after {@code stepsMax}, unless that is 0. */
    Cursor(Table table, KeyRange range, long stepsMax) {
      start = RowKeys.stored(table, range.from());
      end = new Slice(range.to() == null ? RowKeys.end(table) : RowKeys.stored(table, range.to()));
      bounded =
          new ReadOptions(options).setIterateUpperBound(end).setMaxSkippableInternalKeys(stepsMax);
      rows = database.newIterator(families.apply(table), bounded);
      database.setPerfLevel(PerfLevel.ENABLE_COUNT);
    }

    long seek() {
      long before = counters.getInternalDeleteSkippedCount();
      rows.seek(start);
      return counters.getInternalDeleteSkippedCount() - before;
    }

    long next() {
      long before = counters.getInternalDeleteSkippedCount();
      rows.next();
      return counters.getInternalDeleteSkippedCount() - before;
    }

    @Override
    public void close() {
      database.setPerfLevel(levelBefore);
      rows.close();
      bounded.close();
      end.close();
    }
  }

  private StoreException failure(String what, RocksDBException cause) {
    StoreException failure = new StoreException(what, cause);
    failed.accept(failure);
    return failure;
  }
}
