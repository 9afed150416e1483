package io.rialto.node.archive;

import io.rialto.node.store.Directories;
import io.rialto.node.store.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's directory for downloads and uploads. It is emptied before its first use. Thread-safe.
 */
final class Scratch {
  private static final Logger LOG = LoggerFactory.getLogger(Scratch.class);

  private final Path directory;
  private boolean isEmptied;

  /** A file that is deleted when it is closed; whoever has it open can still read it. */
  record File(Path path) implements AutoCloseable {
    @Override
    public void close() {
      try {
        Files.deleteIfExists(path);
      } catch (IOException e) {
        LOG.warn("{} stays until the next start", path, e);
      }
    }
  }

  Scratch(Path directory) {
    this.directory = directory;
  }

  synchronized File newFile() throws IOException {
    if (!isEmptied) {
      Directories.deleteFully(directory);
      isEmptied = true;
    }
    PrivateFiles.createDirectory(directory);
    Compression.load(directory);
    return new File(Files.createTempFile(directory, "", ".zst", PrivateFiles.FILE));
  }
}
