package io.rialto.node.store;

import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates files and directories that only their owner can read, whatever the umask: the state holds
 * accounts and password hashes. What exists already keeps its mode.
 */
public final class PrivateFiles {
  public static final FileAttribute<?> FILE = mode("rw-------");
  public static final FileAttribute<?> DIRECTORY = mode("rwx------");

  private PrivateFiles() {}

  private static FileAttribute<?> mode(String permissions) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
  }

  /** Creates a directory unless it exists. Missing parents follow the umask. */
  public static Path createDirectory(Path directory) throws IOException {
    return DurableFiles.createPrivateDirectory(directory);
  }

  /** Creates a file that does not exist yet. */
  public static OutputStream create(Path file) throws IOException {
    return Channels.newOutputStream(
        Files.newByteChannel(
            file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), FILE));
  }
}
