package io.rialto.client.cli;

import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where each local cluster was last started: a file for each cluster id in {@link Checkout#state}.
 * It lets a copy find an original that has moved. An entry counts only while its directory holds
 * that cluster.
 */
public final class KnownClusters {

  private static final String PREFIX = "directory-of-";

  private KnownClusters() {}

  /** Notes that this directory owns its cluster's id, and forgets clusters that are gone. */
  public static void remember(Path directory) throws IOException {
    DurableFiles.createDirectories(folder());
    for (Path entry : entries()) {
      if (read(entry).isEmpty()) {
        Files.deleteIfExists(entry);
      }
    }
    DurableFiles.write(
        entry(ClusterFile.read(directory).clusterId()), directory.toRealPath().toString());
  }

  public static Optional<ClusterDirectory> find(String clusterId) {
    return read(entry(clusterId));
  }

  public static List<ClusterDirectory> all() throws IOException {
    return entries().stream().flatMap(entry -> read(entry).stream()).toList();
  }

  private static List<Path> entries() throws IOException {
    if (!Files.isDirectory(folder())) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder())) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(PREFIX))
          .filter(Files::isRegularFile)
          .sorted()
          .toList();
    }
  }

  private static Optional<ClusterDirectory> read(Path entry) {
    try {
      return ClusterDirectory.find(Path.of(Files.readString(entry)))
          .filter(found -> entry(found.stored().clusterId()).equals(entry));
    } catch (IOException | InvalidPathException unknown) {
      return Optional.empty();
    }
  }

  private static Path entry(String clusterId) {
    return folder().resolve(URLEncoder.encode(PREFIX + clusterId, StandardCharsets.UTF_8));
  }

  /** No folder of their own: one that a start with sudo had made could not be written to. */
  private static Path folder() {
    return Checkout.state(Checkout.root());
  }
}
