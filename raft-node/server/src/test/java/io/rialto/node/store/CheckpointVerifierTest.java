package io.rialto.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.rialto.node.FileFault;
import io.rialto.node.machine.rows.Table;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damage in real RocksDB files is found, and told apart from other failures. */
@Tag("P7")
class CheckpointVerifierTest {
  private static final byte[] KEY = {1};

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
