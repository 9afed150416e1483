package io.rialto.node.offline;

import io.rialto.node.store.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A new directory that only its owner can read, deleted at the end and after Ctrl-C. */
public final class Scratch implements AutoCloseable {
  private final Path path;
  private final Thread onSignal = new Thread(this::deleteOnSignal, "delete-scratch");

  /** Makes it, and loads RocksDB. */
  public static Scratch in(Path parent, String prefix) throws IOException {
    Scratch scratch = new Scratch(Files.createTempDirectory(parent, prefix));
    Runtime.getRuntime().addShutdownHook(scratch.onSignal);
    NativeCode.load(scratch.path);
    return scratch;
  }

  private Scratch(Path path) {
    this.path = path;
  }

  public Path path() {
    return path;
  }

  private void deleteOnSignal() {
    try {
      Directories.deleteFully(path);
    } catch (IOException e) {
      System.err.println(path + " is left over and may be deleted: " + e);
    }
  }

  @Override
  public void close() throws IOException {
    Runtime.getRuntime().removeShutdownHook(onSignal);
    Directories.deleteFully(path);
  }
}
