package io.rialto.node.directory;

import com.google.common.base.Splitter;
import io.rialto.files.DurableFiles;
import io.rialto.node.process.Advice;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;

/**
 * Who a data directory belongs to. A directory that is empty or another's never joins a cluster
 * silently: a node that has forgotten its votes could elect two leaders.
 *
 * @param incarnation made anew with each fresh directory
 * @param life the id of the cluster's life that is to go on from this directory's data; 0 for the
 *     one that the data is of
 * @param voters the ids for which a restore or recovery made directories, sorted; empty for other
 *     directories, and for those that 0.3.0 or an earlier release restored
 */
public record Identity(
    String clusterId, String nodeId, UUID incarnation, long life, List<String> voters) {
  private static final String FILE = DataFile.IDENTITY.fileName();
  private static final String FORMAT = "1";
  private static final String LIFE = "life";
  private static final String VOTERS = "voters";

  /** Without voters. */
  public Identity(String clusterId, String nodeId, UUID incarnation, long life) {
    this(clusterId, nodeId, incarnation, life, List.of());
  }

  /** The directory is not this node's. */
  public static final class ForeignDirectoryException extends Exception {
    private static final long serialVersionUID = 1L;

    public ForeignDirectoryException(String message) {
      super(message);
    }
  }

  /**
   * Reads the directory's identity and compares it, or writes one if the directory is empty and
   * {@code bootstrap} says that it may be.
   *
   * @throws ForeignDirectoryException if the directory is not this node's, or has lost what the
   *     node must not forget; the message says what to do
   */
  public static Identity claim(Path directory, String clusterId, String nodeId, boolean bootstrap)
      throws IOException, ForeignDirectoryException {
    Optional<Identity> written = in(directory);
    if (written.isEmpty()) {
      return form(directory, clusterId, nodeId, bootstrap);
    }
    Identity found = written.get();
    if (!found.clusterId().equals(clusterId) || !found.nodeId().equals(nodeId)) {
      throw new ForeignDirectoryException(
          directory
              + " belongs to node "
              + found.nodeId()
              + " of cluster "
              + found.clusterId()
              + ", not to node "
              + nodeId
              + " of cluster "
              + clusterId);
    }
    requireVotes(directory, bootstrap);
    return found;
  }

  /**
   * Whom a directory belongs to, if anybody.
   *
   * @throws ForeignDirectoryException if a later version has written it
   */
  public static Optional<Identity> in(Path directory)
      throws IOException, ForeignDirectoryException {
    Path file = directory.resolve(FILE);
    return Files.exists(file) ? Optional.of(read(file)) : Optional.empty();
  }

  /**
   * Whether the engine has never been started on a directory: it writes its votes down first, and
   * {@link #claim} refuses a directory that has lost them.
   */
  public static boolean isUnused(Path directory) throws IOException {
    return !new NodeFiles(directory).hasVotes();
  }

  private static Identity form(Path directory, String clusterId, String nodeId, boolean bootstrap)
      throws IOException, ForeignDirectoryException {
    NodeFiles files = new NodeFiles(directory);
    if (files.hasLogOrState()) {
      throw new ForeignDirectoryException(
          directory
              + " holds a node's log or state, but "
              + FILE
              + " is missing, so their owner is unknown. Put the file back if you have it. "
              + Advice.REBUILD_OR_RECOVER);
    }
    if (!bootstrap) {
      throw new ForeignDirectoryException(
          directory
              + " holds no node. If this node has run before, check --data and that its disk is"
              + " mounted; --bootstrap starts a new one on an empty directory");
    }
    DurableFiles.createDirectories(directory);
    if (!files.isEmpty()) {
      throw new ForeignDirectoryException(
          directory + " is not empty, but holds no node's identity");
    }
    Identity identity = new Identity(clusterId, nodeId, UUID.randomUUID(), 0);
    identity.write(directory);
    return identity;
  }

  /**
   * The engine would form a lost log anew without a word, and the node would vote again in terms in
   * which it has voted already.
   */
  private static void requireVotes(Path directory, boolean bootstrap)
      throws IOException, ForeignDirectoryException {
    NodeFiles files = new NodeFiles(directory);
    if (files.hasVotes()) {
      return;
    }
    // A crash between forming the identity and the engine's first start leaves neither of them.
    if (files.hasLogOrState() || !bootstrap) {
      throw new ForeignDirectoryException(
          directory
              + " has an identity, but its Raft term and vote are gone"
              + " (raft/*/current/raft-meta). A node that has forgotten its votes could elect two"
              + " leaders. Put the raft directory back if you have it. "
              + Advice.REBUILD_OR_RECOVER);
    }
  }

  private static Identity read(Path file) throws IOException, ForeignDirectoryException {
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      properties.load(reader);
    }
    if (!FORMAT.equals(properties.getProperty("format"))) {
      throw new ForeignDirectoryException(
          file
              + " has format "
              + properties.getProperty("format")
              + ", this version reads "
              + FORMAT);
    }
    return new Identity(
        properties.getProperty("cluster"),
        properties.getProperty("node"),
        UUID.fromString(properties.getProperty("incarnation")),
        Long.parseLong(properties.getProperty(LIFE, "0")),
        Splitter.on(',').omitEmptyStrings().splitToList(properties.getProperty(VOTERS, "")));
  }

  /** Makes a directory this node's; it is on the disk then. */
  public void write(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    Properties properties = new Properties();
    properties.setProperty("format", FORMAT);
    properties.setProperty("cluster", clusterId);
    properties.setProperty("node", nodeId);
    properties.setProperty("incarnation", incarnation.toString());
    if (life != 0) {
      properties.setProperty(LIFE, Long.toString(life));
    }
    if (!voters.isEmpty()) {
      properties.setProperty(VOTERS, String.join(",", voters));
    }
    DurableFiles.write(file, properties, "Which node this directory belongs to");
  }
}
