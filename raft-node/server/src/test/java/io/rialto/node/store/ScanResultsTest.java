package io.rialto.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Ints;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jumping over deleted rows changes no result. */
class ScanResultsTest {
  private static final int KEYS = 400;
  private static final byte[] ROW_COUNT = {1};

  @TempDir private Path directory;

  @Test
  void rulesThatWriteDuringScansSeeWhatTheySawInTheLastRelease() throws IOException {
    assertThat(ScanScript.run(directory))
        .isEqualTo(Files.readAllLines(Path.of("src/test/resources/scans-16ac20f.txt")));
  }

  @Test
  void aRangeThatAnOldViewFindsEmptyHidesNoNewerRow() {
    try (StateStore store = StateStore.open(directory, StoreOptions.standard())) {
      BitSet live = new BitSet();
      write(store, live, 0, 100, false);
      try (StoreView old = store.view()) {
        write(store, live, 50, 51, true);
        store.flush();
        assertThat(count(old)).isZero();
      }
      assertThat(count(store.reader())).isOne();
    }
  }

  @Test
  void aRangeThatIsEmptyNowHidesNoRowOfAnOldView() {
    try (StateStore store = StateStore.open(directory, StoreOptions.standard())) {
      BitSet live = new BitSet();
      write(store, live, 0, 100, true);
      try (StoreView old = store.view()) {
        write(store, live, 0, 100, false);
        assertThat(count(store.reader())).isZero();
        assertThat(count(old)).isEqualTo(100);
      }
    }
  }

  @Test
  @SuppressWarnings("DistinctVarargsChecker") // Each call starts another reader.
  void scansBesideWritesMissNoRow() {
    long seed = Long.getLong("rialto.seed", System.nanoTime());
    Random random = new Random(seed);
    try (StateStore store = StateStore.open(directory, StoreOptions.standard())) {
      BitSet live = new BitSet();
      write(store, live, 0, KEYS, false);
      CompletableFuture<?> readers =
          CompletableFuture.allOf(
              read(store::view, seed), read(store::view, seed), read(store::briefView, seed));
      while (!readers.isDone()) {
        int first = random.nextInt(KEYS);
        boolean puts = random.nextInt(4) > 0;
        write(store, live, first, first + (puts ? 1 : 60), puts);
      }
      readers.join();
      assertThat(count(store.reader())).as("seed %d", seed).isEqualTo(live.cardinality());
    }
  }

  private static CompletableFuture<Void> read(Supplier<StoreView> views, long seed) {
    return CompletableFuture.runAsync(
        () -> {
          for (int round = 0; round < 100; round++) {
            try (StoreView view = views.get()) {
              assertThat(count(view))
                  .as("seed %d", seed)
                  .isEqualTo(Ints.fromByteArray(view.get(Table.FACTS, ROW_COUNT)));
            }
          }
        },
        task -> new Thread(task).start());
  }

  private static void write(StateStore store, BitSet live, int from, int to, boolean puts) {
    live.set(from, to, puts);
    store.write(
        writer -> {
          for (int key = from; key < to; key++) {
            writer.write(Table.PLUGGED, Ints.toByteArray(key), puts ? new byte[0] : null);
          }
          writer.write(Table.FACTS, ROW_COUNT, Ints.toByteArray(live.cardinality()));
        });
  }

  private static int count(StateReader reader) {
    List<byte[]> keys = new ArrayList<>();
    reader.scan(Table.PLUGGED, new byte[0], null, (key, row) -> keys.add(key));
    return keys.size();
  }
}
