package io.rialto.node.store;

import io.rialto.files.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** What the JDK lacks for directories that must survive a power cut. */
public final class Directories {

  private Directories() {}

  /** Makes a file's contents, or a directory's entries, durable. */
  public static void sync(Path path) throws IOException {
    DurableFiles.sync(path);
  }

  /** For files that never change: exFAT and some network file systems have no hard links. */
  public static void linkOrCopy(Path link, Path existing) throws IOException {
    try {
      Files.createLink(link, existing);
    } catch (FileSystemException | UnsupportedOperationException noLinks) {
      Files.copy(existing, link);
      sync(link);
    }
  }

  /**
   * In order; nothing if there is no such directory.
   *
   * @throws AccessDeniedException if this user may not look: that must not pass for "no data"
   */
  public static List<Path> inside(Path directory) throws IOException {
    try {
      if (!Files.readAttributes(directory, BasicFileAttributes.class).isDirectory()) {
        return List.of();
      }
    } catch (AccessDeniedException denied) {
      throw denied;
    } catch (FileSystemException absent) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  /** The size of the files below a directory. Files may come and go meanwhile. */
  public static long bytesIn(Path directory) {
    File[] entries = directory.toFile().listFiles();
    return entries == null
        ? directory.toFile().length()
        : Arrays.stream(entries).mapToLong(entry -> bytesIn(entry.toPath())).sum();
  }

  /** Deletes a directory with all that is in it; nothing happens if there is none. */
  public static void deleteFully(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    Files.walkFileTree(
        directory,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.delete(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path visited, IOException error)
              throws IOException {
            if (error != null) {
              throw error;
            }
            Files.delete(visited);
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
