package io.rialto.ratis;

import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** A small file whose contents are also in memory, so that damage can be undone. Thread-safe. */
public final class KnownFile {
  private final Path path;
  private byte[] contents;

  /** Takes what the file holds now, if it exists, to be right. */
  public KnownFile(Path path) throws IOException {
    this.path = path;
    contents = Files.exists(path) ? Files.readAllBytes(path) : null;
  }

  public Path path() {
    return path;
  }

  /** Replaces the file durably. */
  public synchronized void write(byte[] bytes) throws IOException {
    DurableFiles.write(path, out -> out.write(bytes));
    contents = bytes.clone();
  }

  public synchronized boolean isIntact() throws IOException {
    return contents == null
        || (Files.exists(path) && Arrays.equals(contents, Files.readAllBytes(path)));
  }

  /** Writes the known contents again. */
  public synchronized void restore() throws IOException {
    write(contents);
  }
}
