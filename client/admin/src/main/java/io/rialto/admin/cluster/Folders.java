package io.rialto.admin.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Folders that this program has made and takes away again. */
public final class Folders {

  private Folders() {}

  /** Fails unless files can be made in a folder, which need not be there yet. */
  public static void requireWritable(Path folder) throws ClusterException {
    Path there = folder.toAbsolutePath();
    while (!Files.exists(there)) {
      there = there.getParent();
    }
    if (!Files.isDirectory(there)) {
      throw new ClusterException(there + " is in the way: it is no folder");
    }
    if (!Files.isWritable(there) || !Files.isExecutable(there)) {
      throw new ClusterException(
          "no right to write into "
              + there
              + ": have its owner grant it, or choose another folder");
    }
  }

  /** What a folder holds, by name; nothing if there is no such folder. */
  static List<Path> list(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> inside = Files.list(folder)) {
      return inside.sorted().toList();
    }
  }

  /** Deletes a folder with all that is in it; nothing may be at work in it any more. */
  public static void delete(Path folder) throws IOException {
    empty(folder);
    Files.deleteIfExists(folder);
  }

  /** Moves all that is in a folder to another one, which may be on another disk. */
  public static void moveAll(Path from, Path to) throws IOException {
    List<Path> parentsFirst;
    try (Stream<Path> paths = Files.walk(from)) {
      parentsFirst = paths.toList();
    }
    Files.createDirectories(to);
    for (Path path : parentsFirst) {
      Path copy = to.resolve(from.relativize(path));
      if (!Files.isDirectory(path)) {
        Files.copy(path, copy);
      } else if (!path.equals(from)) {
        Files.createDirectory(copy);
      }
    }
    empty(from);
  }

  /** Deletes all that is in a folder, which may be where a file system is mounted. */
  public static void empty(Path folder) throws IOException {
    List<Path> deepestFirst;
    try (Stream<Path> paths = Files.walk(folder)) {
      deepestFirst = paths.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : deepestFirst) {
      if (!path.equals(folder)) {
        Files.deleteIfExists(path);
      }
    }
  }
}
