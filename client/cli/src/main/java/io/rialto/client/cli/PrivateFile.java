package io.rialto.client.cli;

import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;

/** Files with secrets, which only their owner can read. */
public final class PrivateFile {

  private PrivateFile() {}

  /**
   * Writes a file anew; readers see old or new, no half. It never has other rights than in the end,
   * not for a moment. Folders above it are made.
   */
  public static void write(Path file, String text) throws IOException {
    DurableFiles.writePrivate(file, text);
  }
}
