package io.rialto.node.directory;

import io.rialto.files.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Keeps a node from coming back with a data directory: a file in it that says why. Replacing the
 * directory is what brings the node back.
 */
public final class DirectoryMark {

  private final Path file;

  private DirectoryMark(Path file) {
    this.file = file;
  }

  /** Any of the {@link DataFile.Trait#MARKER markers}. */
  public static DirectoryMark of(DataFile marker, Path dataDirectory) {
    return new DirectoryMark(marker.in(dataDirectory));
  }

  /** Of a node whose state differs from what a majority has. */
  public static DirectoryMark diverged(Path dataDirectory) {
    return new DirectoryMark(DataFile.DIVERGED.in(dataDirectory));
  }

  /** Of a node that the cluster has let go: restarted, it must not join again by itself. */
  public static DirectoryMark removed(Path dataDirectory) {
    return new DirectoryMark(DataFile.REMOVED.in(dataDirectory));
  }

  /** Of a node whose log may lack acknowledged entries. It starts, but its votes are restricted. */
  public static DirectoryMark logIncomplete(Path dataDirectory) {
    return new DirectoryMark(DataFile.LOG_INCOMPLETE.in(dataDirectory));
  }

  /** Of a node whose state is an unconfirmed snapshot. It starts, but reports no state hash. */
  public static DirectoryMark copied(Path dataDirectory) {
    return new DirectoryMark(DataFile.STATE_COPIED.in(dataDirectory));
  }

  /** Of a node that began to join on an empty directory, and has not asked for a vote yet. */
  public static DirectoryMark joining(Path dataDirectory) {
    return new DirectoryMark(DataFile.JOINING.in(dataDirectory));
  }

  /** Of a node made from a copied cluster directory. It starts, but takes no unmarked archive. */
  public static DirectoryMark ofCopiedCluster(Path dataDirectory) {
    return new DirectoryMark(DataFile.CLUSTER_COPIED.in(dataDirectory));
  }

  public void clear() throws IOException {
    DurableFiles.delete(file);
  }

  public void set(String reason) {
    try {
      DurableFiles.write(file, Instant.now() + " " + reason + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file + ": " + reason, e);
    }
  }

  /** Why the node stays out, or null. */
  public String reason() throws IOException {
    return Files.exists(file)
        ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip()
        : null;
  }
}
