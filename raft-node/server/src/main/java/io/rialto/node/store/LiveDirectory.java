package io.rialto.node.store;

import io.rialto.files.DurableFiles;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Where the live database is: {@code db-<n>}, named by the file {@value #LIVE}. A snapshot never is
 * opened in place; it is linked into the next {@code db-<n>}, and only then becomes the live one.
 */
public final class LiveDirectory {
  private static final String LIVE = "LIVE";
  private static final String PREFIX = "db-";

  private final Path root;

  public LiveDirectory(Path root) {
    this.root = root;
  }

  /** The live database's directory, or null if there is none yet. */
  public Path current() throws IOException {
    Path pointer = root.resolve(LIVE);
    if (!Files.exists(pointer)) {
      return null;
    }
    String name = Files.readString(pointer, StandardCharsets.ISO_8859_1).strip();
    if (!name.matches(PREFIX + "\\d+") || Files.notExists(root.resolve(name))) {
      throw new StoreException(
          "cannot find the live database", new DamagedFileException(pointer, null));
    }
    return root.resolve(name);
  }

  /** Throws unless the next start would find this database. */
  public void requireLive(Path database) throws IOException {
    if (!database.equals(current())) {
      throw new DamagedFileException(root.resolve(LIVE), null);
    }
    CheckpointVerifier.requireCurrent(database);
  }

  /** Makes an empty live database's directory. */
  public Path create() throws IOException {
    Path next = next();
    Files.createDirectories(next);
    return makeLive(next);
  }

  /** Makes the snapshot's state the live one. */
  public Path createFrom(StoredSnapshot snapshot) throws IOException {
    Path next = next();
    Directories.deleteFully(next);
    Files.createDirectories(next);
    for (Path file : snapshot.files()) {
      Path target = next.resolve(file.getFileName());
      if (file.getFileName().toString().endsWith(".sst")) {
        Directories.linkOrCopy(target, file);
      } else {
        Files.copy(file, target);
        Directories.sync(target);
      }
    }
    try {
      // The offline tools replay from the start of the log through a snapshot without files.
      if (snapshot.index() > 0 || !snapshot.files().isEmpty()) {
        CheckpointVerifier.requireManifest(next);
      }
    } catch (StoreException | DamagedFileException e) {
      throw new SnapshotDamagedException(snapshot.directory(), e.getMessage(), e);
    }
    return makeLive(next);
  }

  /** No database is live any more: the next one is made anew from a snapshot. */
  public void forget() throws IOException {
    DurableFiles.delete(root.resolve(LIVE));
  }

  private Path makeLive(Path directory) throws IOException {
    Directories.sync(directory);
    // The directory must be durable before the pointer that names it.
    Directories.sync(root);
    DurableFiles.write(root.resolve(LIVE), directory.getFileName() + "\n");
    return directory;
  }

  /**
   * Deletes databases that are no longer live, or never were because of a crash. Only while none of
   * them is open.
   */
  public void deleteOthers() throws IOException {
    Path live = current();
    if (!Files.isDirectory(root)) {
      return;
    }
    try (Stream<Path> entries = Files.list(root)) {
      for (Path entry : entries.toList()) {
        if (DurableFiles.isTemporary(entry)
            || (entry.getFileName().toString().startsWith(PREFIX) && !entry.equals(live))) {
          Directories.deleteFully(entry);
        }
      }
    }
  }

  private Path next() throws IOException {
    DurableFiles.createDirectories(root);
    int highest = 0;
    try (Stream<Path> entries = Files.list(root)) {
      for (Path entry : entries.toList()) {
        String name = entry.getFileName().toString();
        if (name.startsWith(PREFIX)) {
          highest = Math.max(highest, Integer.parseInt(name.substring(PREFIX.length())));
        }
      }
    }
    return root.resolve(PREFIX + (highest + 1));
  }
}
