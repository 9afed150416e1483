package io.rialto.node.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.machine.chassis.RowChanges;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.PerfContext;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Counts the steps of RocksDB's iterators, which must not grow with what was deleted before. */
class ScanCostTest {
  private static final int HISTORY = 20_000;
  private static final int ROUNDS = 200;
  private static final byte[] ROW = {1};

  @TempDir private Path directory;
  private StateStore store;
  private Rows rows;

  /** Gives access to the counters, which belong to the thread and to no database. */
  private RocksDB any;

  enum Reader {
    APPLY,
    VIEW,
    BRIEF_VIEW
  }

  @BeforeEach
  void open() throws RocksDBException {
    store = StateStore.open(directory.resolve("state"), StoreOptions.standard());
    rows = new Rows(store.reader());
    any = RocksDB.open(directory.resolve("any").toString());
  }

  @AfterEach
  void close() {
    store.close();
    any.close();
  }

  @ParameterizedTest
  @EnumSource
  void aQueueOrAListOfDeadlines(Reader reader) {
    assertFewSteps(reader, number -> number);
  }

  /** As an account's open orders are. */
  @ParameterizedTest
  @EnumSource
  void rowsThatAreSortedNewestFirst(Reader reader) {
    assertFewSteps(reader, number -> 2 * HISTORY - number);
  }

  @ParameterizedTest
  @EnumSource
  void rowsWithScatteredKeys(Reader reader) {
    assertFewSteps(reader, number -> number * 7_919 % 100_003);
  }

  /** In each round one row comes and another goes, between two that stay. */
  private void assertFewSteps(Reader reader, IntUnaryOperator order) {
    rows.put(Table.PLUGGED, key(-1), ROW);
    rows.put(Table.PLUGGED, key(1_000_000), ROW);
    IntStream.range(0, HISTORY)
        .map(order)
        .forEach(number -> rows.delete(Table.PLUGGED, key(number)));
    endEntry();
    assertThat(stepsOf(() -> count(reader))).as("the first scan").isGreaterThanOrEqualTo(HISTORY);

    for (int round = HISTORY; round < HISTORY + ROUNDS; round++) {
      rows.put(Table.PLUGGED, key(order.applyAsInt(round)), ROW);
      rows.delete(Table.PLUGGED, key(order.applyAsInt(round - 1)));
      assertThat(stepsOf(this::endEntry)).as("a write").isLessThan(500);
      assertThat(stepsOf(() -> assertThat(count(reader)).isEqualTo(3)))
          .as("a scan")
          .isLessThan(200);
    }
  }

  @Test
  void oneEntryThatDrainsAQueueRowByRow() {
    int jobs = 4_000;
    IntStream.range(0, jobs).forEach(number -> rows.put(Table.PLUGGED, key(number), ROW));
    endEntry();

    for (int job = 0; job < jobs; job++) {
      assertThat(stepsOf(this::takeFirst)).isLessThan(50);
    }
    assertThat(count(rows)).isZero();
  }

  private void takeFirst() {
    rows.scan(
        Table.PLUGGED,
        key(0),
        null,
        (key, row) -> {
          rows.delete(Table.PLUGGED, key);
          return false;
        });
  }

  private void endEntry() {
    store.write(new RowChanges(rows.take()));
    store.view().close();
  }

  private long stepsOf(Runnable work) {
    PerfContext counters = any.getPerfContext();
    counters.reset();
    work.run();
    return counters.getInternalDeleteSkippedCount()
        + counters.getInternalKeySkippedCount()
        + counters.getSeekChildSeekCount();
  }

  private int count(Reader reader) {
    if (reader == Reader.APPLY) {
      return count(rows);
    }
    try (StoreView view = reader == Reader.VIEW ? store.view() : store.briefView()) {
      return count(view);
    }
  }

  private static int count(StateReader reader) {
    List<byte[]> keys = new ArrayList<>();
    reader.scan(Table.PLUGGED, new byte[0], null, (key, row) -> keys.add(key));
    return keys.size();
  }

  private static byte[] key(int number) {
    return Integer.toString(2_000_000 + number).getBytes(UTF_8);
  }
}
