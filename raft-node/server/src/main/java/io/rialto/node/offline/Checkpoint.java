package io.rialto.node.offline;

import io.rialto.node.process.Reasons;
import io.rialto.node.store.StateStore;
import io.rialto.node.store.StoreException;
import io.rialto.node.store.StoreOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * All rows after one entry, as files of RocksDB: a snapshot, a live database, or a checkpoint in a
 * backup.
 *
 * @param name for people, such as "the snapshot at 120"
 * @param files by the names that RocksDB knows them under
 */
public record Checkpoint(String name, long term, long index, Map<String, Path> files) {

  private static final Pattern COPIED_FILE =
      Pattern.compile("\\S*/(?:checkpoint-\\d+|state-\\d+/db-\\d+)/([\\w.-]*\\w)");

  /** The state before the first entry. */
  static final Checkpoint EMPTY = new Checkpoint("the start of the log", 0, 0, Map.of());

  /**
   * Makes a directory that RocksDB may write to. Table files are never changed in place, so they
   * are symbolic links; the other files are copies.
   */
  public Path layOut(Path work) throws IOException {
    Path directory = Files.createTempDirectory(work, "checkpoint-");
    for (Map.Entry<String, Path> file : files.entrySet()) {
      Path named = directory.resolve(file.getKey());
      if (!directory.equals(named.getParent())) {
        throw new IOException("a checkpoint has a file named " + file.getKey());
      }
      if (!file.getKey().endsWith(".sst") || !link(named, file.getValue().toRealPath())) {
        try (OutputStream out = Files.newOutputStream(named)) {
          Files.copy(file.getValue(), out);
        }
      }
    }
    return directory;
  }

  private static boolean link(Path link, Path file) throws IOException {
    try {
      Files.createSymbolicLink(link, file);
      return true;
    } catch (FileSystemException | UnsupportedOperationException noLinksThere) {
      return false;
    }
  }

  /**
   * Opens the rows without a state machine, and checks every block.
   *
   * @throws IOException if they are damaged
   */
  public StateStore open(Path work) throws IOException {
    try {
      StateStore store = StateStore.open(layOut(work), StoreOptions.standard());
      try {
        store.verify();
      } catch (StoreException e) {
        store.close();
        throw e;
      }
      return store;
    } catch (StoreException e) {
      throw new IOException(reason(e));
    }
  }

  /** Why it cannot be used, with the original of each file. RocksDB names the temporary copy. */
  String reason(Exception failure) {
    return COPIED_FILE
        .matcher(Reasons.of(failure))
        .replaceAll(
            copy ->
                Matcher.quoteReplacement(
                    Objects.toString(files.get(copy.group(1)), copy.group(1))));
  }
}
