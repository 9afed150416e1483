package io.rialto.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Ints;
import io.rialto.node.BitFlips;
import io.rialto.node.InMemoryTempDir;
import io.rialto.node.machine.rows.StateReader;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RocksDB's MANIFEST stays small, and its changing name is not mistaken for damage. */
@Tag("P7")
class ManifestRolloverTest {
  private static final StoreOptions ROLLING =
      StoreOptions.standard().withManifest(new ManifestLimit(1, 0));
  private static final byte[] KEY = {1};
  private static final int LIMIT_BYTES = 1 << 20;
  private static final int FLIPS = Integer.getInteger("rialto.flips", 30);

  @TempDir(factory = InMemoryTempDir.class)
  Path directory;

  private final AtomicInteger flushed = new AtomicInteger();
  private LiveDirectory live;
  private Path database;

  @BeforeEach
  void create() throws IOException {
    live = new LiveDirectory(directory.resolve("live"));
    database = live.create();
  }

  private static Path manifest(Path database) throws IOException {
    return database.resolve(Files.readString(database.resolve("CURRENT")).strip());
  }

  /** Writes the number of the flush into both column families. */
  private void flush(StateStore store) {
    byte[] number = Ints.toByteArray(flushed.get() + 1);
    store.write(
        rows -> {
          rows.write(Table.ACCOUNTS, KEY, number);
          rows.write(Table.AUDIT, KEY, number);
        });
    store.flush();
    flushed.incrementAndGet();
  }

  /** A table's record holds its first and last key, so this adds 100 KB to the MANIFEST. */
  private static void flushLargeRecord(StateStore store) {
    store.write(rows -> rows.write(Table.ACCOUNTS, new byte[50_000], KEY));
    store.flush();
  }

  private static int lastFlushIn(Path database) {
    try (StateStore store = StateStore.open(database, StoreOptions.standard())) {
      StateReader rows = store.reader();
      byte[] number = rows.get(Table.ACCOUNTS, KEY);
      assertThat(rows.get(Table.AUDIT, KEY)).isEqualTo(number);
      return number == null ? 0 : Ints.fromByteArray(number);
    }
  }

  private CompletableFuture<Void> flushBeside(StateStore store, int times) {
    return CompletableFuture.runAsync(
        () -> {
          for (int i = 0; i < times; i++) {
            flush(store);
          }
        },
        task -> new Thread(task).start());
  }

  private CheckpointVerifier verifier() {
    return new CheckpointVerifier(directory.resolve("scratch"), bytes -> {});
  }

  @Test
  void aSnapshotsManifestStaysNearTheLimitHoweverManyFlushesWentBefore() throws IOException {
    byte[] key = new byte[4_000];
    try (StateStore store = StateStore.open(database, StoreOptions.standard())) {
      for (int i = 1; i <= 200; i++) {
        store.write(rows -> rows.write(Table.ACCOUNTS, key, KEY));
        store.flush();
        if (i % 20 == 0) {
          Path checkpoint = directory.resolve("checkpoint-" + i);
          store.checkpoint(checkpoint);
          assertThat(Files.size(manifest(checkpoint))).isLessThan(LIMIT_BYTES + 20_000);
        }
      }
    }
  }

  @Test
  void aListOfTablesThatExceedsTheLimitIsNotRewrittenAtEveryFlush() throws IOException {
    Set<Path> manifests = new HashSet<>();
    try (StateStore store = StateStore.open(database, StoreOptions.standard().compacting(false))) {
      for (int i = 0; i < 30; i++) {
        flushLargeRecord(store);
        manifests.add(manifest(database));
      }
    }

    assertThat(Files.size(manifest(database))).isGreaterThan(2 * LIMIT_BYTES);
    assertThat(manifests).hasSize(2);
  }

  @Test
  void aDatabaseWhoseManifestRollsOverIsLiveAtEveryMoment() throws IOException {
    Set<Path> manifests = new HashSet<>();
    try (StateStore store = StateStore.open(database, ROLLING)) {
      CompletableFuture<Void> flushes = flushBeside(store, 300);
      try {
        while (!flushes.isDone()) {
          live.requireLive(database);
          manifests.add(manifest(database));
        }
      } finally {
        flushes.join();
      }
    }

    assertThat(manifests).hasSizeGreaterThan(1);
    assertThat(lastFlushIn(database)).isEqualTo(300);
  }

  @Test
  void aSnapshotTakenDuringRolloversIsIntactAndHoldsEveryEarlierFlush() throws IOException {
    SnapshotDirectory snapshots = new SnapshotDirectory(directory.resolve("sm"));
    LiveDirectory copies = new LiveDirectory(directory.resolve("copies"));
    try (StateStore store = StateStore.open(database, ROLLING)) {
      for (int index = 1; index <= 15; index++) {
        int before = flushed.get();
        CompletableFuture<Void> flushes = flushBeside(store, 5);
        StoredSnapshot snapshot = snapshots.create(1, index, store::checkpoint);
        flushes.join();

        assertThat(verifier().faults(snapshot)).isEmpty();
        assertThat(lastFlushIn(copies.createFrom(snapshot))).isGreaterThanOrEqualTo(before);
      }
    }
  }

  @Test
  void aManifestThatIsLostAfterARolloverIsReported() throws IOException {
    try (StateStore store = StateStore.open(database, ROLLING)) {
      flush(store);
      Path manifest = manifest(database);
      Files.delete(manifest);

      assertThatThrownBy(() -> live.requireLive(database))
          .matches(Corruption::caused)
          .hasMessageContaining(manifest.getFileName().toString());
    }
  }

  @Test
  void aFlippedBitInAManifestThatRolledOverIsReported() throws IOException {
    try (StateStore store = StateStore.open(database, ROLLING)) {
      flushBeside(store, 2).join();
      Path manifest = manifest(database);
      BitFlips.Check isReported = () -> !verifier().faults(database, store::checkpoint).isEmpty();

      assertThat(BitFlips.failing(manifest, 0, Files.size(manifest), FLIPS, isReported)).isEmpty();
      assertThat(isReported.passes()).isFalse();
    }
  }

  /** A column family that the cut removes would be created again, empty. */
  @Test
  void aManifestThatRolledOverAndIsCutShortNeverOpensAsHalfAState() throws IOException {
    try (StateStore store = StateStore.open(database, ROLLING)) {
      flushBeside(store, 3).join();
    }
    byte[] intact = Files.readAllBytes(manifest(database));
    for (int length = 0; length < intact.length; length += 37) {
      Path copy = copyOfDatabase("cut-" + length);
      Files.write(manifest(copy), Arrays.copyOf(intact, length));
      try {
        assertThat(lastFlushIn(copy)).as("cut at %d", length).isBetween(2, 3);
      } catch (StoreException refused) {
        assertThat(refused).as("cut at %d", length).matches(Corruption::caused);
      }
    }
  }

  @Test
  void aCrashDuringARolloverLosesNoEarlierFlush() throws IOException {
    try (StateStore store = StateStore.open(database, ROLLING)) {
      flush(store);
    }
    Path crashed = copyOfDatabase("crashed");
    try (StateStore store = StateStore.open(database, ROLLING)) {
      flush(store);
    }
    // The new manifest is half written, and CURRENT still names the old one.
    byte[] next = Files.readAllBytes(manifest(database));
    Files.write(
        crashed.resolve(manifest(database).getFileName()), Arrays.copyOf(next, next.length / 2));

    assertThat(lastFlushIn(crashed)).isEqualTo(1);
  }

  private Path copyOfDatabase(String name) throws IOException {
    Path copy = Files.createDirectory(directory.resolve(name));
    for (Path file : Directories.inside(database)) {
      Files.copy(file, copy.resolve(file.getFileName()));
    }
    return copy;
  }

  @Test
  void theInfoLogRollsOverToo() throws IOException {
    StateStore.open(database, StoreOptions.standard()).close();

    assertThat(Directories.inside(database))
        .filteredOn(file -> file.getFileName().toString().startsWith("OPTIONS-"))
        .isNotEmpty()
        .allSatisfy(
            options ->
                assertThat(options)
                    .content()
                    .contains("max_log_file_size=1048576", "keep_log_file_num=2"));
  }
}
