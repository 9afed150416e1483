package io.rialto.client.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Whether this process's output is stored, so that a secret in it would outlast its reader. */
public final class KeptOutput {
  private static final Path OUTPUT = Path.of("/dev/stdout");
  private static final Path ERROR = Path.of("/dev/stderr");

  private KeptOutput() {}

  /**
   * Whether systemd's journal takes it. Standard error counts too, since a service's script may
   * pass on what it reads from a pipe.
   */
  public static boolean isJournal() {
    String stream = System.getenv("JOURNAL_STREAM");
    return stream != null && (isStream(stream, OUTPUT) || isStream(stream, ERROR));
  }

  /** Whether standard output is redirected to a file, as by {@code nohup}. */
  public static boolean isFile() {
    return Files.isRegularFile(OUTPUT);
  }

  /**
   * A desktop's terminals inherit the variable, so only the device and inode that it names count.
   * Where they cannot be compared, the variable is believed.
   */
  static boolean isStream(String deviceAndInode, Path file) {
    try {
      Map<String, Object> found = Files.readAttributes(file, "unix:dev,ino");
      return deviceAndInode.equals(found.get("dev") + ":" + found.get("ino"));
    } catch (IOException | UnsupportedOperationException unknown) {
      return true;
    }
  }
}
