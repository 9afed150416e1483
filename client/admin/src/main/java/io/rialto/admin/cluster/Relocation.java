package io.rialto.admin.cluster;

import io.rialto.client.cli.ClusterDirectory;
import io.rialto.client.cli.ClusterFile;
import io.rialto.client.cli.KnownClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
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

  /** Linux counts start times from a boot time that is rounded down to seconds. */
  private static final long START_ROUNDING_MILLIS = 1_100;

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

  /** Empty if the original's data is not to be found, and yet these may not be its files. */
  public Optional<Kind> kind() throws IOException {
    if (new ClusterCopy(this).hasBegun()) {
      return Optional.of(Kind.COPIED);
    }
    Optional<ClusterDirectory> original = directory.original();
    if (original.isPresent()) {
      // If the original has no data, this may be all that there is.
      return original
          .filter(other -> StoredCluster.hasData(other.withPaths(other::here)))
          .map(other -> Kind.COPIED);
    }
    return directory.owner().isPresent() || wasRenamed()
        ? Optional.of(Kind.MOVED)
        : Optional.empty();
  }

  /**
   * Renaming a directory leaves its files' ctime alone, and no copy can keep it. So a file that is
   * older than the cluster's last start is one on which the cluster ran, unless a mirror was
   * updated since, which shows in the ledger's own times. This needs no mark that only a later
   * release would have written.
   */
  private boolean wasRenamed() throws IOException {
    Path ledger = directory.path().resolve(ProcessLedger.NAME);
    long toleranceMillis = ClusterLimits.START_TIME_TOLERANCE.toMillis();
    if (!Files.exists(ledger)
        || changedMillis(ledger) > Files.getLastModifiedTime(ledger).toMillis() + toleranceMillis) {
      return false;
    }
    long startedMillis = marks().stream().mapToLong(ProcessMark::startedAtMillis).max().orElse(0);
    List<Path> early = new ArrayList<>(List.of(directory.path().resolve(ProcessLedger.LOCK)));
    early.addAll(Folders.list(Path.of(file().quoteProxy().data())));
    for (Path file : early) {
      if (Files.exists(file)
          && file.toRealPath().startsWith(directory.path().toRealPath())
          && changedMillis(file) <= startedMillis + START_ROUNDING_MILLIS) {
        return true;
      }
    }
    return false;
  }

  private static long changedMillis(Path file) throws IOException {
    return ((FileTime) Files.getAttribute(file, "unix:ctime")).toMillis();
  }

  private List<ProcessMark> marks() throws IOException {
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
              + " comes from "
              + directory.origin()
              + ", and may be a copy: add --moved if the original exists nowhere any more, or"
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
              + ": start it without --moved, as a separate cluster");
    } else {
      requireStopped(found.isPresent());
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
        requireStopped(false);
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

  private void requireStopped(boolean isKnownMove) throws IOException {
    String running =
        marks().stream()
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
            + ": name its data with --data, or put back the nodes' identity.properties");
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
