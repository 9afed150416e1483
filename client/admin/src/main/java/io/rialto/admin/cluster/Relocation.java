package io.rialto.admin.cluster;

import io.rialto.client.cli.ClusterDirectory;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.KnownClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A cluster whose files are not where its {@code cluster.json} says. A moved one stays the cluster
 * that it was, and a copy {@linkplain ClusterCopy becomes another}. That file is written last, so
 * the next start repeats an adoption that was interrupted.
 *
 * @param data where the nodes' data is now
 */
public record Relocation(ClusterDirectory directory, Path data) {

  /** How the files came here. */
  public enum Kind {
    MOVED,
    COPIED
  }

  /**
   * Empty if the directory has no cluster, or one that is in its place.
   *
   * @param named where the operator says that the data is
   */
  public static Optional<Relocation> of(Path place, Optional<Path> named) throws IOException {
    if (!Files.exists(place.resolve(ClusterFile.NAME))) {
      Path data = named.orElse(place);
      return StoredCluster.originalOf(data)
          .map(original -> new Relocation(new ClusterDirectory(place, original.stored()), data));
    }
    ClusterDirectory directory = ClusterDirectory.read(place);
    ClusterFile stored = directory.stored();
    if (!directory.isSettled()) {
      Path data = named.orElse(directory.here(Path.of(stored.dataDirectory())));
      return Optional.of(new Relocation(directory, data));
    }
    boolean hasDataMoved =
        named.isPresent()
            && !StoredCluster.hasData(stored)
            && !StoredCluster.nodesOf(stored.clusterId(), named.get()).isEmpty();
    return named.filter(data -> hasDataMoved).map(data -> new Relocation(directory, data));
  }

  /** Empty if only the operator can tell. */
  public Optional<Kind> kind() throws IOException {
    if (new ClusterCopy(this).hasBegun()) {
      return Optional.of(Kind.COPIED);
    }
    return doubt().isPresent()
        ? Optional.empty()
        : Optional.of(directory.original().isPresent() ? Kind.COPIED : Kind.MOVED);
  }

  /** Why a wrong guess could do harm. */
  private Optional<String> doubt() throws IOException {
    if (directory.original().isPresent()) {
      ClusterDirectory other = directory.original().orElseThrow();
      if (!ClusterDirectory.isSame(directory.origin(), other.path())) {
        return Optional.of("the cluster has since run in " + other.path());
      }
      return StoredCluster.hasData(other.withPaths(other::here))
          ? Optional.empty()
          : Optional.of(other.path() + " has no data");
    }
    if (directory.owner().isPresent()) {
      return Optional.empty();
    }
    if (!StoredCluster.hasData(file())) {
      return Optional.of(data + " has no data");
    }
    if (isRunning()) {
      for (Path node : StoredCluster.nodeDirectories(data)) {
        // A copy made of hard links shows its original's lock.
        if (ClusterDirectory.isInUse(node) && !StoredCluster.isHardLinked(node)) {
          return Optional.empty();
        }
      }
      return Optional.of("the cluster that was started in " + directory.origin() + " still runs");
    }
    return mayHaveLeftData()
        ? Optional.of(directory.stored().dataDirectory() + " may still hold the original's data")
        : StoredCluster.whatACopyWouldShare(file());
  }

  /** An original whose {@code cluster.json} cannot be read is not gone. */
  private boolean mayHaveLeftData() {
    ClusterFile stored = directory.stored();
    return ClusterDirectory.find(directory.origin()).isEmpty()
        && !ClusterDirectory.isSame(Path.of(stored.dataDirectory()), data)
        && stored.nodes().stream()
            .anyMatch(node -> node.data() != null && !Files.notExists(Path.of(node.data())));
  }

  /** Whether a process that the directory has recorded still runs. */
  public boolean isRunning() throws IOException {
    return marks(directory).stream().anyMatch(ProcessMark::isRunning);
  }

  /**
   * Opens a cluster for {@code status} or {@code down}, also a stopped one that has moved, without
   * adopting it.
   */
  public static ProcessCluster view(Path place, Programs programs, Consumer<String> progress)
      throws IOException {
    Relocation found = of(place, Optional.empty()).orElse(null);
    return found != null
            && found.directory.original().isEmpty()
            && StoredCluster.hasData(found.file())
            && !found.isRunning()
        ? ProcessCluster.open(found.directory.path(), found.file(), programs, progress)
        : ProcessCluster.open(place, programs, progress);
  }

  private static List<ProcessMark> marks(ClusterDirectory directory) throws IOException {
    return List.copyOf(
        ProcessLedger.load(directory.path(), directory.stored()).processes().values());
  }

  /**
   * Makes {@code cluster.json} describe this directory, or refuses and says how to go on.
   *
   * @param stated what the operator says has happened
   */
  public void adopt(Optional<Kind> stated, Programs programs, Consumer<String> progress)
      throws IOException, InterruptedException {
    Optional<Kind> found = kind();
    if (stated.isEmpty() && found.isEmpty()) {
      throw new ClusterException(
          directory.path()
              + " may be a copy, and "
              + doubt().orElse("its original has just changed")
              + ": add --moved if this is the cluster and no other directory will run as it, or"
              + " --copied to start a separate cluster");
    }
    if (stated.isEmpty() && directory.original().isPresent()) {
      refuseIfStartedAfter(directory.original().orElseThrow());
    }
    if (stated.or(() -> found).orElseThrow() == Kind.COPIED) {
      new ClusterCopy(this).separate(programs, progress);
    } else if (found.equals(Optional.of(Kind.COPIED))) {
      throw new ClusterException(
          directory.path()
              + " is a copy of "
              + directory.original().map(ClusterDirectory::path).orElse(directory.origin())
              + ": start it without --moved, as a separate cluster that has none of the"
              + " original's logins and API keys. To move the cluster here, first stop the original"
              + " and rename its directory");
    } else {
      requireStopped(directory, found.isPresent());
      if (directory.original().isPresent()) {
        requireStopped(directory.original().orElseThrow(), true);
      }
      if (stated.isEmpty() && directory.owner().isEmpty()) {
        progress.accept(
            "WARNING: the cluster is no longer in "
                + directory.origin()
                + ", so "
                + directory.path()
                + " takes its place. If the original still exists, do not run both");
      }
      move(progress);
    }
  }

  /** Up to 0.2.0 a copy ran on the original's data, so its own lacks what it acknowledged. */
  private void refuseIfStartedAfter(ClusterDirectory original) throws IOException {
    Map<String, ProcessMark> theirs =
        ProcessLedger.load(original.path(), original.stored()).processes();
    Map<String, ProcessMark> own =
        ProcessLedger.load(directory.path(), directory.stored()).processes();
    for (Map.Entry<String, ProcessMark> member : own.entrySet()) {
      ProcessMark mark = member.getValue();
      ProcessMark other = theirs.getOrDefault(member.getKey(), mark);
      if (mark.processId() != other.processId()
          && mark.startedAtMillis() > other.startedAtMillis()) {
        requireStopped(directory, false);
        throw new ClusterException(
            String.format(
                Locale.ROOT,
                "%s was last started on the data in %s: go on with --cluster %s, or add --copied to start a separate cluster from the data in %s",
                directory.path(),
                directory.stored().dataDirectory(),
                original.path(),
                data));
      }
    }
  }

  private static void requireStopped(ClusterDirectory directory, boolean isKnownMove)
      throws IOException {
    String running =
        marks(directory).stream()
            .filter(ProcessMark::isRunning)
            .map(mark -> Long.toString(mark.processId()))
            .collect(Collectors.joining(" "));
    if (!running.isEmpty()) {
      throw new ClusterException(
          "the cluster that was started in "
              + directory.origin()
              + " still runs: stop it first, with "
              + (isKnownMove
                  ? "./rialto cluster down --cluster " + directory.path()
                  : "kill " + running));
    }
  }

  /** Changes only the paths. */
  public void move(Consumer<String> progress) throws IOException {
    ClusterFile stored = directory.stored();
    Path unmoved = directory.here(Path.of(stored.dataDirectory()));
    if (!ClusterDirectory.isSame(unmoved, data)) {
      if (!StoredCluster.nodesOf(stored.clusterId(), unmoved).isEmpty()) {
        throw new ClusterException("the cluster there has its data in " + unmoved);
      }
      if (StoredCluster.nodesOf(stored.clusterId(), data).isEmpty()) {
        throw lacksData();
      }
    }
    if (!StoredCluster.hasData(file())
        && !Files.exists(directory.path().resolve(ProcessLedger.NAME))) {
      // An empty cluster would start under the id of the real one.
      throw lacksData();
    }
    KnownClusters.remember(directory.path());
    save(file());
    progress.accept("the cluster's files have moved; it keeps its ports and settings");
  }

  ClusterException lacksData() {
    return new ClusterException(
        data
            + " holds no node of the cluster in "
            + directory.path()
            + ": name its data with --data, or put back the nodes' identity.properties"
            + " and let this user read them");
  }

  /** The stored file with today's paths. */
  ClusterFile file() {
    return directory.withPaths(this::here);
  }

  /** Either directory may lie inside the other, or both may have been one. */
  private Path here(Path former) {
    ClusterFile stored = directory.stored();
    Path formerData = Path.of(stored.dataDirectory());
    boolean isData =
        former.equals(formerData)
            || former.toString().equals(stored.quoteProxy().data())
            || stored.nodes().stream().anyMatch(node -> former.toString().equals(node.data()))
            || !former.startsWith(directory.origin());
    return isData && former.startsWith(formerData)
        ? data.resolve(formerData.relativize(former))
        : directory.here(former);
  }

  /** Ends the adoption. */
  void save(ClusterFile adopted) throws IOException {
    if (PriceSettings.areStored(adopted)) {
      PriceSettings.of(adopted)
          .withFiles(file -> Files.exists(here(file)) ? here(file) : file)
          .save(adopted);
    }
    adopted.save(directory.path());
  }
}
