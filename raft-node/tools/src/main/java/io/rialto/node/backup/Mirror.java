package io.rialto.node.backup;

import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import io.rialto.node.archive.objects.FolderStore;
import io.rialto.node.archive.objects.ObjectStore;
import io.rialto.node.store.Directories;
import io.rialto.node.store.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A local copy of a backup folder that lives in an object store. Backups are taken, checked and
 * restored in the copy, by the same code as in any folder; {@link #push} repeats in the store what
 * has changed, in an order that a crash at any step cannot harm. For one thread.
 */
final class Mirror implements Closeable {
  private static final Pattern RECORD = Pattern.compile("backups/\\d{19}\\.(txt|del)");
  private static final Pattern CONTENT = Pattern.compile("files/[0-9a-f]{64}|log/log_\\d+-\\d+");
  private static final String SET_ASIDE = "set-aside-";

  private final ObjectStore store;
  private final Path work;
  private final FolderStore local;

  /** What the store holds, by key, as far as this copy knows. */
  private final Map<String, Copy> copies = new HashMap<>();

  /**
   * @param stored the object's version; null if it was written from here, and not read since
   * @param version that of the local file with the same content
   * @param record its content, if it is a record
   */
  private record Copy(String stored, String version, ByteString record) {}

  /**
   * @param work an empty directory, which is deleted in the end
   */
  Mirror(ObjectStore store, Path work) {
    this.store = store;
    this.work = work;
    this.local = new FolderStore(root());
  }

  Path root() {
    return work.resolve("folder");
  }

  /** A message about the copy, with the store's names in place of its paths. */
  String named(String message) {
    return message.replace(root().toString(), store.nameOf("").replaceFirst("/$", ""));
  }

  /** Keeps other backups out until what it returns is closed. */
  Closeable lockAndPull() throws IOException {
    StoreLock lock = StoreLock.take(store, work.resolve("lock"));
    try {
      pull();
      return lock;
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /** Makes the copy equal to the store. What was not read from it before is fetched. */
  void pull() throws IOException {
    Map<String, String> stored = versions(store);
    stored
        .keySet()
        .removeIf(key -> !RECORD.matcher(key).matches() && !CONTENT.matcher(key).matches());
    Map<String, String> here = versions(local);
    copies
        .entrySet()
        .removeIf(
            copy ->
                !Objects.equals(stored.getOrDefault(copy.getKey(), ""), copy.getValue().stored())
                    || !copy.getValue().version().equals(here.get(copy.getKey())));
    for (String key : Sets.difference(here.keySet(), copies.keySet())) {
      local.delete(key);
    }
    for (String key : List.copyOf(Sets.difference(stored.keySet(), copies.keySet()))) {
      Path file = root().resolve(key);
      PrivateFiles.createDirectory(root());
      PrivateFiles.createDirectory(file.getParent());
      store.get(key, file);
      note(key, stored.get(key));
    }
  }

  /** Content is written only under a pending record, and deleted only under a retired one. */
  void push() throws IOException {
    Map<String, String> here = versions(local);
    here.keySet().removeIf(key -> key.startsWith(".") || key.equals("lock"));
    List<String> gone =
        copies.keySet().stream().filter(key -> !here.containsKey(key)).sorted().toList();
    List<String> changed =
        here.keySet().stream()
            .filter(
                key -> !copies.containsKey(key) || !copies.get(key).version().equals(here.get(key)))
            .toList();
    Optional<String> newest =
        copies.keySet().stream()
            .filter(key -> key.endsWith(BackupFolder.RECORD))
            .max(String::compareTo);
    if (newest.filter(gone::contains).isPresent()) {
      // No backup deletes that one, so this is no change to repeat.
      throw new IOException("something else has deleted files in " + work);
    }
    Set<String> markers = new TreeSet<>(matching(gone, key -> key.endsWith(BackupFolder.RETIRED)));
    put(matching(changed, key -> key.startsWith(SET_ASIDE)));
    List<String> unretired = new ArrayList<>();
    for (String key : matching(gone, key -> key.endsWith(BackupFolder.RECORD))) {
      (retire(key) ? markers : unretired).add(key);
    }
    for (String key :
        matching(changed, key -> key.endsWith(BackupFolder.RECORD) && !key.startsWith(SET_ASIDE))) {
      store.put(pending(key), root().resolve(key));
      markers.add(key);
    }
    put(
        matching(
            changed, key -> RECORD.matcher(key).matches() && key.endsWith(BackupFolder.RETIRED)));
    delete(matching(gone, CONTENT.asMatchPredicate()));
    delete(unretired);
    put(matching(changed, CONTENT.asMatchPredicate()));
    put(
        matching(
            changed, key -> RECORD.matcher(key).matches() && key.endsWith(BackupFolder.RECORD)));
    delete(markers.stream().map(Mirror::pending).filter(key -> !here.containsKey(key)).toList());
  }

  /** False if the store has no room for that; as in a folder, the record then goes last. */
  private boolean retire(String key) throws IOException {
    try {
      store.put(
          pending(key),
          Files.write(work.resolve("record"), copies.get(key).record().toByteArray()));
    } catch (IOException full) {
      return false;
    }
    delete(List.of(key));
    return true;
  }

  private static String pending(String key) {
    return key.replace(BackupFolder.RECORD, BackupFolder.RETIRED);
  }

  private void put(List<String> keys) throws IOException {
    for (String key : keys) {
      store.put(key, root().resolve(key));
      Path back = work.resolve("read-back");
      store.get(key, back);
      if (Files.mismatch(back, root().resolve(key)) >= 0) {
        throw new IOException(store.nameOf(key) + " was read back with other content");
      }
      if (key.startsWith(SET_ASIDE)) {
        local.delete(key);
      } else {
        note(key, null);
      }
    }
  }

  private void delete(List<String> keys) throws IOException {
    for (String key : keys) {
      store.delete(key);
      copies.remove(key);
    }
  }

  private void note(String key, String stored) throws IOException {
    Path file = root().resolve(key);
    ByteString record =
        RECORD.matcher(key).matches()
            ? ByteString.copyFrom(Files.readAllBytes(file))
            : ByteString.EMPTY;
    copies.put(key, new Copy(stored, FolderStore.versionOf(file), record));
  }

  private static List<String> matching(List<String> keys, Predicate<String> test) {
    return keys.stream().filter(test).toList();
  }

  private static Map<String, String> versions(ObjectStore of) throws IOException {
    Map<String, String> versions = new TreeMap<>();
    of.list("").forEach(object -> versions.put(object.key(), object.version()));
    return versions;
  }

  @Override
  public void close() throws IOException {
    store.close();
    Directories.deleteFully(work);
  }
}
