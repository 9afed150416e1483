package io.rialto.node.ops;

import io.rialto.node.store.Directories;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Properties;

/** Writes small files that a node cannot do without after a power cut. */
public final class DurableFile {

  private DurableFile() {}

  /**
   * Puts a text in a file's place, whole or not at all; it is on the disk then. Without that a
   * power cut soon after leaves an empty file.
   */
  public static void write(Path file, String text) throws IOException {
    Path written = file.resolveSibling(file.getFileName() + ".new");
    Files.writeString(written, text);
    Directories.sync(written);
    Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
    Directories.sync(file.getParent());
  }

  /** The same with properties, below a line that says what they are. */
  public static void write(Path file, Properties properties, String comment) throws IOException {
    StringWriter text = new StringWriter();
    properties.store(text, comment);
    write(file, text.toString());
  }
}
