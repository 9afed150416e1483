package io.rialto.client.cli;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A directory with a {@code cluster.json}, which may have been written for another directory. The
 * paths, ports and process ids in such a file may be those of a cluster that still exists, so
 * {@link ClusterFile#load} refuses a copy until {@code cluster up} has adopted the directory.
 *
 * @param stored as it is on disk; contact only what {@link ClusterFile#load} returns
 */
public record ClusterDirectory(Path path, ClusterFile stored) {

  /** Reads it; the exception's message is fit for users. */
  public static ClusterDirectory read(Path directory) throws IOException {
    return new ClusterDirectory(
        directory.toAbsolutePath().normalize(), ClusterFile.read(directory));
  }

  /** Empty unless the directory has a {@code cluster.json} that can be read. */
  public static Optional<ClusterDirectory> find(Path directory) {
    try {
      return Optional.of(read(directory));
    } catch (IOException noCluster) {
      return Optional.empty();
    }
  }

  /** The directory for which the file was written: every release names the nodes' logs in it. */
  public Path origin() {
    return stored.nodes().stream()
        .map(ClusterFile.Node::log)
        .filter(Objects::nonNull)
        .map(Path::of)
        .filter(log -> log.isAbsolute() && log.getParent() != null)
        .map(Path::getParent)
        .findFirst()
        .orElse(path);
  }

  /** The directory that has the right to this cluster's id and ports, if it can be found. */
  public Optional<ClusterDirectory> owner() {
    return KnownClusters.find(stored.clusterId())
        .filter(known -> !Collections.disjoint(addresses(known.stored), addresses(stored)))
        .or(() -> find(origin()).filter(there -> isSameCluster(there.stored)));
  }

  private static List<String> addresses(ClusterFile file) {
    // The proxy keeps its address when all members are replaced.
    return Stream.concat(
            file.endpoints().stream(),
            Stream.ofNullable(file.quoteProxy()).map(ClusterFile.Service::endpoint))
        .toList();
  }

  private boolean isSameCluster(ClusterFile other) {
    return Objects.equals(other.clusterId(), stored.clusterId());
  }

  /** The owner, if that is another directory. */
  public Optional<ClusterDirectory> original() {
    return owner().filter(owner -> !isSame(owner.path, path));
  }

  /** Whether the file describes this directory, and no other. */
  public boolean isSettled() {
    return isSame(origin(), path) && original().isEmpty();
  }

  /**
   * Whether it only leads clients to a cluster: a folder into which the file was put for them, or a
   * running cluster's own directory under another name, as in a container.
   */
  private boolean leadsElsewhere() throws IOException {
    List<Path> nodeFiles =
        withPaths(this::here).nodes().stream()
            .flatMap(node -> Stream.of(node.id(), node.log(), node.data()))
            .filter(Objects::nonNull)
            .map(path::resolve)
            .filter(file -> file.startsWith(path) && Files.exists(file))
            .toList();
    if (original().isPresent()) {
      return nodeFiles.isEmpty() && !Files.exists(path.resolve("processes.json"));
    }
    for (Path node : nodeFiles) {
      if (isInUse(node)) {
        return true;
      }
    }
    return nodeFiles.isEmpty();
  }

  /** The nodes of every release hold Ratis's lock, which shows through mounts but not in copies. */
  public static boolean isInUse(Path node) throws IOException {
    File[] groups = node.resolve("raft").toFile().listFiles();
    for (File group : groups == null ? new File[0] : groups) {
      Path lock = group.toPath().resolve("in_use.lock");
      if (Files.isReadable(lock)) {
        try (FileChannel channel = FileChannel.open(lock)) {
          if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
            return true;
          }
        } catch (OverlappingFileLockException byThisProcess) {
          return true;
        }
      }
    }
    return false;
  }

  ClusterFile requireNoCopy() throws IOException {
    if (isSettled() || leadsElsewhere()) {
      return stored;
    }
    if (isSame(origin(), path)) {
      throw new IOException(
          "the cluster of "
              + path
              + " has since run in "
              + original().orElse(this).path
              + ": name that with --cluster, or run ./rialto cluster up --cluster "
              + path);
    }
    throw new IOException(
        path
            + original()
                .map(original -> " is a copy of " + original.path)
                .orElse(" was moved or copied from " + origin())
            + " and has not been started here: run ./rialto cluster up --cluster "
            + path);
  }

  /** Maps a path inside the origin to the same one inside this directory; others stay. */
  public Path here(Path former) {
    return former.startsWith(origin()) ? path.resolve(origin().relativize(former)) : former;
  }

  /** The stored file with each of its paths mapped. */
  public ClusterFile withPaths(UnaryOperator<Path> mapping) {
    UnaryOperator<String> map =
        text -> text == null ? null : mapping.apply(Path.of(text)).toString();
    UnaryOperator<ClusterFile.Service> service =
        old ->
            old == null
                ? null
                : new ClusterFile.Service(
                    old.endpoint(), old.processId(), map.apply(old.log()), map.apply(old.data()));
    return new ClusterFile(
        stored.clusterId(),
        map.apply(stored.dataDirectory()),
        stored.nodes().stream()
            .map(
                old ->
                    new ClusterFile.Node(
                        old.id(),
                        old.raftEndpoint(),
                        old.endpoint(),
                        old.processId(),
                        map.apply(old.log()),
                        map.apply(old.data())))
            .toList(),
        service.apply(stored.quoteProxy()),
        service.apply(stored.quoteSimulator()),
        map.apply(stored.tls()),
        map.apply(stored.machine()));
  }

  /** Whether two paths name one file; different paths do not if either cannot be reached. */
  public static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException unreachable) {
      return false;
    }
  }
}
