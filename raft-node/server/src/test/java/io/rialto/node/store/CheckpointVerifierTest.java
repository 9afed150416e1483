package io.rialto.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.google.common.primitives.Ints;
import io.rialto.node.BitFlips;
import io.rialto.node.FileFault;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage in real RocksDB files is found, and told apart from other failures. */
@Tag("P7")
class CheckpointVerifierTest {
  private static final byte[] KEY = {1};
  private static final int FLIPS = Integer.getInteger("rialto.flips", 200);
  private static final int LOADS = FLIPS / 8;
  private static final int FOOTER_BYTES = 53;

  @TempDir Path directory;
  private final List<Long> read = new ArrayList<>();
  private SnapshotDirectory snapshots;
  private StoredSnapshot snapshot;

  @BeforeEach
  void takeASnapshotOfTwoFlushes() throws IOException {
    snapshots = new SnapshotDirectory(directory.resolve("sm"));
    try (StateStore store = open(true)) {
      flush(store, 2);
      snapshot = snapshots.create(1, 2, store::checkpoint);
    }
  }

  private StateStore open(boolean compacts) {
    return StateStore.open(directory.resolve("db"), StoreOptions.standard().compacting(compacts));
  }

  private static void flush(StateStore store, int times) {
    byte[] value = new byte[4_000];
    Arrays.fill(value, (byte) 7);
    for (int i = 0; i < times; i++) {
      store.write(rows -> rows.write(Table.ACCOUNTS, KEY, value));
      store.flush();
    }
  }

  private CheckpointVerifier verifier() {
    return new CheckpointVerifier(directory.resolve("scratch"), read::add);
  }

  private Path file(String part) {
    return snapshot.files().stream()
        .filter(file -> file.getFileName().toString().contains(part))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aSharedTableIsReadOnceAndNothingIsLeftBehind() throws IOException {
    CheckpointVerifier verifier = verifier();
    try (StateStore store = open(true)) {
      assertThat(verifier.faults(snapshot)).isEmpty();
      assertThat(verifier.faults(store.directory(), store::checkpoint)).isEmpty();
    }

    assertThat(read).hasSize(2);
    assertThat(directory.resolve("scratch")).isEmptyDirectory();
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedTableIsNamedByItsOwnPath(FileFault fault) throws IOException {
    fault.hit(file(".sst"));

    assertThat(verifier().faults(snapshot))
        .singleElement()
        .asString()
        .contains(snapshot.directory().toString(), file(".sst").getFileName().toString())
        .doesNotContain("scratch");
  }

  /** Compacted, because RocksDB reads the filters of flushed files whenever it opens them. */
  private Path largeTable() throws IOException {
    try (StateStore store = open(true)) {
      for (int row = 0; row < 8_000; row++) {
        byte[] key = Ints.toByteArray(row);
        store.write(rows -> rows.write(Table.ACCOUNTS, key, key));
      }
      store.flush();
      store.compact(new RowRange(Table.ACCOUNTS, new byte[0], new byte[] {2}));
      snapshot = snapshots.create(1, 3, store::checkpoint);
    }
    return Collections.max(
        snapshot.files(), Comparator.comparingLong(file -> file.toFile().length()));
  }

  private boolean isReported() throws IOException {
    return !verifier().faults(snapshot).isEmpty();
  }

  @Test
  void aFlippedBitAnywhereInALargeTableIsReported() throws IOException {
    Path table = largeTable();
    long size = Files.size(table);

    assertThat(BitFlips.failing(table, 0, size, FLIPS, this::isReported)).isEmpty();
    assertThat(
            BitFlips.failing(table, size - FOOTER_BYTES, size, Integer.MAX_VALUE, this::isReported))
        .isEmpty();
    assertThat(isReported()).isFalse();
  }

  /** As a node does with a snapshot that it has received, and the offline tools with a backup. */
  @Test
  void aStoreThatVerifiesItselfFindsAFlippedBitAnywhereInALargeTable() throws IOException {
    Path table = largeTable();
    BitFlips.Check isRefused =
        () -> catchThrowable(this::loadAndVerify) instanceof Exception e && Corruption.caused(e);

    assertThat(BitFlips.failing(table, 0, Files.size(table), LOADS, isRefused)).isEmpty();
    loadAndVerify();
  }

  @ParameterizedTest
  @ValueSource(strings = {"MANIFEST", "CURRENT", "OPTIONS"})
  void aFlippedBitInAnotherFileIsReportedOrChangesNothing(String name) throws IOException {
    Path file = file(name);
    BitFlips.Check isHarmless = () -> isReported() || loadAndVerify() != null;

    assertThat(BitFlips.failing(file, 0, Files.size(file), LOADS, isHarmless)).isEmpty();
  }

  @Test
  void aDamagedRecordTypeInAManifestIsReportedAndHangsNoOpening() throws IOException {
    byte[] manifest = Files.readAllBytes(file("MANIFEST"));
    // A header has 7 bytes, and ends with the record's length (2 bytes) and type.
    int secondType = 7 + manifest[4] + 6;
    BitFlips.Check isRefused =
        () ->
            isReported()
                && Corruption.caused(
                    catchThrowable(
                        () -> StateStore.open(snapshot.directory(), StoreOptions.standard())));

    assertThat(BitFlips.failing(file("MANIFEST"), secondType, secondType + 1, 8, isRefused))
        .isEmpty();
  }

  @Test
  void aManifestWhoseRecordsSpanBlocksIsIntact() throws IOException {
    try (StateStore store = open(false)) {
      for (int bytes = 9_000; bytes < 50_000; bytes += 10_000) {
        // A table's record holds its first and last key.
        byte[] key = new byte[bytes];
        Arrays.fill(key, (byte) 7);
        store.write(rows -> rows.write(Table.ACCOUNTS, key, KEY));
        store.flush();
      }
      snapshot = snapshots.create(1, 3, store::checkpoint);
    }

    assertThat(Files.size(file("MANIFEST"))).isGreaterThan(200_000);
    assertThat(isReported()).isFalse();
  }

  /** Returns the row of {@link #KEY}. */
  private byte[] loadAndVerify() throws IOException {
    Path live = new LiveDirectory(directory.resolve("live")).createFrom(snapshot);
    try (StateStore store = StateStore.open(live, StoreOptions.standard())) {
      store.verify();
      return store.reader().get(Table.ACCOUNTS, KEY);
    }
  }

  @Test
  void aManifestThatOpensAsAnEarlierStateIsNeitherSentNorLoaded() throws IOException {
    byte[] intact = Files.readAllBytes(file("MANIFEST"));
    for (int length = 0; length < intact.length - 40; length += 23) {
      Files.write(file("MANIFEST"), Arrays.copyOf(intact, length));

      assertThat(verifier().faults(snapshot)).as("cut at %d", length).isNotEmpty();
    }
    assertThatThrownBy(() -> new LiveDirectory(directory.resolve("live")).createFrom(snapshot))
        .matches(Corruption::caused);
  }

  @Test
  void everyFlippedBitInTheListOfFilesIsReportedAndStopsNoListing() throws IOException {
    Path ready = snapshot.directory().resolve(SnapshotDirectory.READY);
    byte[] intact = Files.readAllBytes(ready);
    for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
      byte[] damaged = intact.clone();
      damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      Files.write(ready, damaged);

      // On a file system that ignores case, some flips change nothing.
      assertThat(snapshots.list().size() + snapshots.unusable().size()).isOne();
      assertThat(snapshots.list())
          .allMatch(listed -> listed.toString().equalsIgnoreCase(snapshot.toString()));
    }
  }

  @Test
  void afterACompactionHasMetDamageTheDatabaseWorksWithoutCompactions() throws IOException {
    FileFault.FLIP.hit(file(".sst"));
    try (StateStore store = open(false)) {
      flush(store, 7);
      store.setCompacts(true);

      await()
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(
              () ->
                  assertThatThrownBy(
                          () -> {
                            flush(store, 1);
                            store.requireSound();
                          })
                      .matches(Corruption::caused));
    }
    try (StateStore store = open(false)) {
      flush(store, 2);
      store.requireSound();
      assertThat(store.reader().get(Table.ACCOUNTS, KEY)).hasSize(4_000);
    }
  }

  @Test
  void aFailureToWriteIsNoDamage() throws IOException {
    Path blocked = Files.createFile(directory.resolve("blocked")).resolve("checkpoint");
    try (StateStore store = open(true)) {
      assertThatThrownBy(
              () -> verifier().faults(store.directory(), unused -> store.checkpoint(blocked)))
          .isInstanceOf(StoreException.class)
          .matches(failure -> !Corruption.caused(failure));
    }
  }
}
