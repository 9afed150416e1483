package io.rialto.node.offline;

import io.rialto.node.store.Directories;
import io.rialto.node.store.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads the database's native code from where it can be run: disks for backups often forbid it. */
public final class NativeCode {

  private NativeCode() {}

  /**
   * Once is enough; further calls do nothing.
   *
   * @param other an empty directory for the case that temporary files cannot be run
   * @throws IOException if it can be run in neither place
   */
  public static void load(Path other) throws IOException {
    Path temporary = Files.createTempDirectory("rialto-native-");
    try {
      NativeLibrary.load(temporary);
    } catch (UnsatisfiedLinkError noexec) {
      try {
        NativeLibrary.load(other.resolve("native"));
      } catch (UnsatisfiedLinkError e) {
        throw new IOException(
            "the database's native code can be run neither from "
                + temporary.getParent()
                + " nor from "
                + other.getParent()
                + ": name a folder where programs can run with"
                + " JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=DIRECTORY",
            e);
      }
    } finally {
      Directories.deleteFully(temporary);
    }
  }
}
