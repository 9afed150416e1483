package io.rialto.node.directory;

import io.rialto.files.DurableFiles;
import io.rialto.ratis.StoredVote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What is in a node's data directory, as far as its identity is concerned. */
public record NodeFiles(Path directory) {

  /**
   * Nothing but a bootstrap signal and what mkfs, a killed write or the first step of a join
   * leaves, or no directory.
   */
  public boolean isEmpty() throws IOException {
    return children(directory).stream()
        .filter(child -> !DurableFiles.isTemporary(child))
        .filter(child -> !child.endsWith(DataFile.JOINING.fileName()))
        .filter(child -> !child.endsWith(DataFile.BOOTSTRAP_SIGNAL.fileName()))
        .allMatch(child -> child.endsWith("lost+found") && Files.isDirectory(child));
  }

  /**
   * Whether the engine's term and vote are there. A full disk leaves an empty file of them: the
   * engine moves it into its place though writing it has failed.
   */
  boolean hasVotes() throws IOException {
    for (Path group : children(DataFile.RAFT.in(directory))) {
      Path votes = DataFile.VOTE.inGroup(group);
      String text = Files.exists(votes) ? Files.readString(votes, StandardCharsets.ISO_8859_1) : "";
      if (text.contains("term=") || text.startsWith(StoredVote.CHECKSUM_PREFIX)) {
        return true;
      }
    }
    return false;
  }

  /** Whether there is a log segment or a snapshot. */
  public boolean hasEntries() throws IOException {
    for (Path group : children(DataFile.RAFT.in(directory))) {
      if (children(DataFile.LOG.inGroup(group)).stream()
              .anyMatch(file -> file.getFileName().toString().startsWith("log_"))
          || !children(DataFile.SNAPSHOTS.inGroup(group)).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** Whether a node has run here: log files, snapshots or a live database. */
  boolean hasLogOrState() throws IOException {
    for (Path group : children(DataFile.RAFT.in(directory))) {
      if (children(DataFile.LOG.inGroup(group)).stream()
              .anyMatch(file -> !file.endsWith("raft-meta.tmp"))
          || !children(DataFile.SNAPSHOTS.inGroup(group)).isEmpty()) {
        return true;
      }
    }
    for (Path group : children(DataFile.LIVE.in(directory))) {
      if (Files.exists(DataFile.LIVE_POINTER.inGroup(group))) {
        return true;
      }
    }
    return false;
  }

  private static List<Path> children(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }
}
