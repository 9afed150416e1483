package io.rialto.node.store;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * Verifies checkpoints: every block of every SST, and that the manifest lists exactly those SSTs.
 * An SST that several checkpoints share is read once. For one thread.
 */
public final class CheckpointVerifier {
  private final Path scratch;
  private final LongConsumer reading;
  private final Map<List<Object>, Optional<String>> verdicts = new HashMap<>();

  /**
   * Prepares one pass.
   *
   * @param scratch where temporary directories go; on the checkpoints' file system
   * @param reading is told the size of each SST before it is read, and may block
   */
  public CheckpointVerifier(Path scratch, LongConsumer reading) {
    this.scratch = scratch;
    this.reading = reading;
  }

  /** Makes a checkpoint in a directory that does not exist yet. */
  @FunctionalInterface
  public interface Source {
    void writeTo(Path directory) throws IOException;
  }

  /**
   * What is damaged in a snapshot. Its files are linked aside, because it may be deleted meanwhile.
   */
  public List<String> faults(SnapshotDirectory.StoredSnapshot snapshot) throws IOException {
    return faults(
        snapshot.directory(),
        links -> {
          Files.createDirectory(links);
          for (Path file : snapshot.files()) {
            if (Files.notExists(file)) {
              throw new SnapshotDamagedException(
                  snapshot.directory(), file.getFileName() + " is missing", null);
            }
            Directories.linkOrCopy(links.resolve(file.getFileName()), file);
          }
        });
  }

  /** What is damaged in a checkpoint of the files in {@code origin}, which the messages name. */
  public List<String> faults(Path origin, Source source) throws IOException {
    Path work = Files.createTempDirectory(Files.createDirectories(scratch), "");
    Path checkpoint = work.resolve("checkpoint");
    try {
      return faultsOf(source, checkpoint).stream()
          .map(
              fault ->
                  fault
                      .replace(checkpoint + ".tmp", checkpoint.toString())
                      .replace(checkpoint.toString(), origin.toString()))
          .toList();
    } finally {
      Directories.deleteFully(work);
    }
  }

  private List<String> faultsOf(Source source, Path checkpoint) throws IOException {
    try {
      source.writeTo(checkpoint);
      List<String> faults = new ArrayList<>();
      for (String name : tablesIn(checkpoint)) {
        Path table = checkpoint.resolve(name);
        verdict(table).ifPresent(fault -> faults.add(table + ": " + fault));
      }
      if (faults.isEmpty()) {
        requireManifest(checkpoint);
      }
      return List.copyOf(faults);
    } catch (StoreException | IOException e) {
      if (!Corruption.caused(e)) {
        throw e;
      }
      return List.of(checkpoint + ": " + Throwables.getRootCause(e).getMessage());
    }
  }

  /**
   * RocksDB takes a damaged last record of the manifest for a torn write, and silently opens an
   * earlier state.
   */
  static void requireManifest(Path checkpoint) throws IOException {
    requireCurrent(checkpoint);
    if (!CheckpointMark.tables(checkpoint).equals(tablesIn(checkpoint))) {
      throw new DamagedFileException(checkpoint.resolve("MANIFEST"), null);
    }
  }

  /**
   * Throws {@link DamagedFileException} unless the file CURRENT names a manifest that exists. The
   * database may be open: a rollover changes CURRENT before it deletes the old manifest, and never
   * uses a name again. So a manifest is lost only if CURRENT still names it after it was missed.
   */
  static void requireCurrent(Path database) throws IOException {
    Path manifest = currentManifest(database);
    while (Files.notExists(manifest)) {
      Path missed = manifest;
      manifest = currentManifest(database);
      if (manifest.equals(missed)) {
        throw new DamagedFileException(missed, null);
      }
    }
  }

  private static Path currentManifest(Path database) throws IOException {
    Path current = database.resolve("CURRENT");
    String name =
        Files.exists(current) ? Files.readString(current, StandardCharsets.ISO_8859_1) : "";
    if (!name.matches("MANIFEST-\\d+\n")) {
      throw new DamagedFileException(current, null);
    }
    return database.resolve(name.strip());
  }

  private static Set<String> tablesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".sst"))
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  private Optional<String> verdict(Path table) throws IOException {
    BasicFileAttributes file = Files.readAttributes(table, BasicFileAttributes.class);
    List<Object> identity =
        List.of(Objects.requireNonNullElse(file.fileKey(), table), file.lastModifiedTime());
    return verdicts.computeIfAbsent(
        identity,
        unread -> {
          reading.accept(file.size());
          return read(table, true);
        });
  }

  /** Direct I/O tests the disk instead of the page cache, but not every file system has it. */
  private static Optional<String> read(Path table, boolean direct) {
    try {
      requireIntact(table, direct);
      return Optional.empty();
    } catch (RocksDBException e) {
      if (Corruption.caused(e)) {
        return Optional.of(e.getMessage().replace(table.toString(), "the file"));
      }
      if (direct) {
        return read(table, false);
      }
      throw new StoreException("cannot read " + table, e);
    }
  }

  /** Checks every block of an SST, also those of its filter. */
  static void requireIntact(Path table, boolean direct) throws RocksDBException {
    try (NativeResources resources = new NativeResources()) {
      Options options = RocksOptions.forVerifying(resources).setUseDirectReads(direct);
      SstFileReader reader = resources.add(new SstFileReader(options));
      reader.open(table.toString());
      reader.verifyChecksum();
    }
  }
}
