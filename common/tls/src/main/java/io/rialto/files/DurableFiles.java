package io.rialto.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Properties;
import java.util.UUID;

/**
 * File operations that are durable when they return. One that throws may have taken effect. Any
 * thread or process: of concurrent writes to a file, one wins as a whole. Text is UTF-8.
 */
public final class DurableFiles {
  public static final String OWNER_ONLY = "rw-------";
  private static final String TEMPORARY_PREFIX = ".rialto-";
  private static final String TEMPORARY_SUFFIX = ".part";

  /** Produces a file's bytes. */
  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private DurableFiles() {}

  public static void writePrivate(Path file, String text) throws IOException {
    write(file, OWNER_ONLY, out -> out.write(text.getBytes(UTF_8)));
  }

  public static void write(Path file, String text) throws IOException {
    write(file, out -> out.write(text.getBytes(UTF_8)));
  }

  public static void write(Path file, Properties properties, String comment) throws IOException {
    write(file, out -> properties.store(new OutputStreamWriter(out, UTF_8), comment));
  }

  public static void write(Path file, Content content) throws IOException {
    write(file, "rw-rw-rw-", content);
  }

  /**
   * Creates or replaces a file atomically, and creates missing parents.
   *
   * @param mode applies from the first byte, less the umask; ignored without POSIX permissions
   */
  public static void write(Path file, String mode, Content content) throws IOException {
    if (!Files.isDirectory(parent(file))) {
      createDirectories(parent(file));
    }
    Path temporary = file.resolveSibling(TEMPORARY_PREFIX + UUID.randomUUID() + TEMPORARY_SUFFIX);
    Files.createFile(temporary, permissions(file, mode));
    try {
      try (OutputStream out = Files.newOutputStream(temporary, WRITE)) {
        content.writeTo(out);
      }
      move(temporary, file);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /** Whether a file belongs to a write that is in flight or was killed. */
  public static boolean isTemporary(Path file) {
    String name = file.getFileName().toString();
    return name.startsWith(TEMPORARY_PREFIX) && name.endsWith(TEMPORARY_SUFFIX);
  }

  /** Renames a finished file atomically. Only the target's directory is fsynced. */
  public static void move(Path written, Path target) throws IOException {
    sync(written);
    Files.move(written, target, StandardCopyOption.ATOMIC_MOVE);
    sync(parent(target));
  }

  /** Creates a directory for its owner only. One that exists keeps its mode. */
  public static Path createPrivateDirectory(Path directory) throws IOException {
    return createDirectories(directory, permissions(directory, "rwx------"));
  }

  /** Creates a directory with these attributes unless it exists, and its parents without them. */
  public static Path createDirectories(Path directory, FileAttribute<?>... attributes)
      throws IOException {
    Path parent = parent(directory);
    if (parent != null) {
      if (!Files.isDirectory(directory)) {
        createDirectories(parent);
        Files.createDirectories(directory, attributes);
      }
      // Also if it existed: its creator may have been killed before the fsync.
      sync(parent);
    }
    return directory;
  }

  /** Deletes a file or an empty directory, if it exists. */
  public static void delete(Path path) throws IOException {
    if (Files.deleteIfExists(path) || Files.isDirectory(parent(path))) {
      sync(parent(path));
    }
  }

  /**
   * Fsyncs a file or a directory. Skips a directory that may not be opened, as on Windows, or whose
   * file system has no such fsync (EINVAL). Every other failure is thrown.
   */
  public static void sync(Path path) throws IOException {
    boolean isDirectory = Files.isDirectory(path);
    // Windows flushes only files that are open for writing.
    boolean readOnly = isDirectory || (isPosix(path) && Files.isReadable(path));
    // A pending interrupt would close the channel, and threads save state as they stop.
    boolean interrupted = Thread.interrupted();
    try (FileChannel channel = FileChannel.open(path, readOnly ? READ : WRITE)) {
      channel.force(true);
    } catch (IOException e) {
      if (!isDirectory
          || !(e instanceof AccessDeniedException || "Invalid argument".equals(e.getMessage()))) {
        throw e;
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static Path parent(Path path) {
    return path.toAbsolutePath().getParent();
  }

  private static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  private static FileAttribute<?>[] permissions(Path path, String mode) {
    FileAttribute<?> posix =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    return isPosix(path) ? new FileAttribute<?>[] {posix} : new FileAttribute<?>[0];
  }
}
