package io.rialto.client.cli;

import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which cluster verbs mean when they name none. In {@link Checkout#state} the file {@code current}
 * names its directory, and {@code started} those of clusters that were started and not stopped, one
 * a line.
 */
public final class CurrentCluster {

  private CurrentCluster() {}

  /** The current cluster; the exception's message says how to start one. */
  public static ClusterFile file(Path root) throws IOException {
    return ClusterFile.load(directory(root));
  }

  /** The current cluster's directory; the exception's message says how to start one. */
  public static Path directory(Path root) throws IOException {
    Path pointer = pointer(root);
    try {
      return Path.of(Files.readString(pointer).strip());
    } catch (NoSuchFileException missing) {
      throw new IOException(noneIsCurrent(root), missing);
    } catch (InvalidPathException damaged) {
      throw new IOException(pointer + " names no directory", damaged);
    } catch (IOException unreadable) {
      throw new IOException(
          pointer + " cannot be read: " + unreadable.getMessage() + ". Move it away", unreadable);
    }
  }

  /** The current cluster, or else the latest that was started and not stopped, if it exists. */
  static Optional<Path> any(Path root) throws IOException {
    List<Path> candidates = new ArrayList<>(started(root));
    if (Files.exists(pointer(root))) {
      candidates.add(directory(root));
    }
    return candidates.stream()
        .filter(directory -> Files.exists(directory.resolve(ClusterFile.NAME)))
        .reduce((earlier, later) -> later);
  }

  private static String noneIsCurrent(Path root) throws IOException {
    List<Path> started = started(root);
    if (started.isEmpty()) {
      return "no cluster is up: start one with ./rialto cluster up, or name one with --cluster DIR"
          + " or --endpoints HOST:PORT,...";
    }
    return "no cluster is the current one, but one was started and not stopped: name it with"
        + " --cluster "
        + started.stream().map(Path::toString).collect(Collectors.joining(" or --cluster "));
  }

  /** The directories of clusters that were started and not stopped, the latest last. */
  public static List<Path> started(Path root) throws IOException {
    try {
      return Files.readAllLines(startedOnes(root)).stream()
          .map(Path::of)
          .filter(directory -> Files.exists(directory.resolve(ClusterFile.NAME)))
          .toList();
    } catch (NoSuchFileException none) {
      return List.of();
    }
  }

  /** Makes a cluster that was started the current one. */
  public static void become(Path root, Path directory) throws IOException {
    DurableFiles.createDirectories(pointer(root).getParent());
    Set<Path> started = new LinkedHashSet<>(started(root));
    if (Files.exists(pointer(root))) {
      // Whoever made it the current one may not have known the list.
      started.add(directory(root));
    }
    started.remove(directory.toAbsolutePath());
    started.add(directory.toAbsolutePath());
    remember(root, started);
    OutputFile.write(pointer(root), directory.toAbsolutePath() + "\n");
  }

  private static void remember(Path root, Collection<Path> started) throws IOException {
    OutputFile.write(
        startedOnes(root),
        started.stream().map(directory -> directory + "\n").collect(Collectors.joining()));
  }

  /** Forgets a cluster that was stopped; if another is the current one, that one stays it. */
  public static void forget(Path root, Path directory) throws IOException {
    List<Path> started = new ArrayList<>(started(root));
    if (started.remove(directory.toAbsolutePath())) {
      remember(root, started);
    }
    Path pointer = pointer(root);
    if (Files.exists(pointer)
        && Path.of(Files.readString(pointer).strip()).equals(directory.toAbsolutePath())) {
      DurableFiles.delete(pointer);
    }
  }

  private static Path pointer(Path root) {
    return Checkout.state(root).resolve("current");
  }

  private static Path startedOnes(Path root) {
    return Checkout.state(root).resolve("started");
  }
}
