package io.rialto.node.archive.objects;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Objects under keys such as {@code audit/1-9.events.zst}. Calls block; thread-safe. */
public interface ObjectStore extends AutoCloseable {

  /** Whether an object can be read now. */
  enum Temperature {
    READABLE,
    /** In Glacier: it needs a {@link #restore} first. */
    COLD,
    RESTORING
  }

  record Head(long bytes, Temperature temperature) {}

  /** One of a listing; its version changes whenever it is written. */
  record Listed(String key, String version, Instant modified) {}

  /** The object is in cold storage. */
  final class ColdException extends IOException {
    private static final long serialVersionUID = 1L;

    public ColdException(String object, Throwable cause) {
      super(object + " is in cold storage", cause);
    }
  }

  /** The object's full name, for people. */
  String nameOf(String key);

  /** Writes the object whole or not at all, and durably. It replaces one with the same key. */
  void put(String key, Path file) throws IOException;

  /**
   * Copies the object into a file, which is created or overwritten.
   *
   * @throws NoSuchFileException if there is no such object
   * @throws ColdException if it has to be restored first
   */
  void get(String key, Path file) throws IOException;

  /** Empty if there is no such object. */
  Optional<Head> head(String key) throws IOException;

  /** All objects below a directory such as {@code log/}, or with "" all. */
  List<Listed> list(String directory) throws IOException;

  /** Nothing happens if there is no such object. */
  void delete(String key) throws IOException;

  /** Asks for a readable copy of a cold object, and returns before that is there. */
  void restore(String key) throws IOException;

  @Override
  void close();
}
