package io.rialto.node.offline;

import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Identity;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.directory.Incarnation;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.process.Reasons;
import io.rialto.node.raft.ratis.StoredLog;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.repair.RestartRepair;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.node.store.CheckpointMark;
import io.rialto.node.store.Directories;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import io.rialto.node.store.StoreException;
import io.rialto.proto.cluster.Vote;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The data directory of a stopped node.
 *
 * @param identity empty if its file is lost
 * @param members the voters, as the node last knew them; none if it does not say
 * @param hasVotes whether Ratis' term and vote are there
 * @param vote empty if they are lost or damaged
 */
public record NodeDisk(
    Path directory,
    Optional<Identity> identity,
    List<String> members,
    Markers markers,
    boolean hasVotes,
    Optional<Vote> vote,
    History history,
    Incarnation incarnation) {

  /** A node runs on the directory, so its files change while they are read. */
  public static final class InUseException extends IOException {
    private static final long serialVersionUID = 1L;

    InUseException(Path directory) {
      super(directory + ": a node is at work on it: stop that first");
    }
  }

  /**
   * Reads the log and looks at the checkpoints.
   *
   * @param work a scratch directory
   * @return empty if the directory holds neither an entry nor rows
   * @throws AccessDeniedException if this user may not read the log
   */
  public static Optional<NodeDisk> read(Path directory, Path work) throws IOException {
    Optional<Identity> identity = identity(directory);
    Optional<Path> found =
        identity.isPresent()
            ? identity.map(known -> StoredReplica.group(directory, known.clusterId()))
            : onlyGroup(directory);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Path group = found.get();
    requireReadable(DataFile.LOG.inGroup(group));
    if (StoredReplica.isInUse(group)) {
      throw new InUseException(directory);
    }
    List<String> damage = new ArrayList<>();
    List<Checkpoint> checkpoints = new ArrayList<>();
    Path live = DataFile.LIVE.in(directory).resolve(group.getFileName());
    liveRows(live, work, damage).ifPresent(checkpoints::add);
    for (StoredSnapshot snapshot :
        new SnapshotDirectory(DataFile.SNAPSHOTS.inGroup(group))
            .survey(e -> damage.add(Reasons.of(e)))) {
      checkpoints.add(
          new Checkpoint(
              "the snapshot at " + snapshot.index(),
              snapshot.term(),
              snapshot.index(),
              byName(snapshot.files())));
    }
    List<String> members = members(group, damage);
    StoredLog log =
        StoredLog.in(
            List.of(DataFile.RETAINED_LOG.inGroup(group), DataFile.LOG.inGroup(group)),
            Long.MAX_VALUE);
    long lastIndex =
        checkpoints.stream().mapToLong(Checkpoint::index).reduce(log.lastIndex(), Math::max);
    if (!log.endsInDamage()) {
      damage.addAll(StoredReplica.losses(group, lastIndex, !members.isEmpty()));
    }
    Markers markers = Markers.in(directory);
    damage.addAll(markers.damage());
    History history = new History(checkpoints, log, damage, Takeovers.in(directory));
    if (history.lastIndex() < 0 && history.damage().isEmpty()) {
      return Optional.empty();
    }
    Optional<Incarnation> recorded = Incarnation.recorded(identity, group);
    String clusterId = identity.map(Identity::clusterId).orElse("");
    return Optional.of(
        new NodeDisk(
            directory,
            identity,
            members,
            markers,
            !Identity.isUnused(directory),
            StoredReplica.vote(group),
            history,
            recorded.isPresent()
                ? recorded.get()
                : CommittedIncarnation.in(directory, history, clusterId, work)));
  }

  /** The node's id, or the directory if that is unknown or a rebuild has set these files aside. */
  public String name() {
    return identity
        .filter(any -> !RestartRepair.isSetAside(directory))
        .map(Identity::nodeId)
        .orElse(directory.toString());
  }

  private static Optional<Identity> identity(Path directory) throws IOException {
    try {
      return Identity.in(directory);
    } catch (ForeignDirectoryException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** A log that belongs to another user is neither short nor damaged. */
  private static void requireReadable(Path log) throws IOException {
    for (Path file : Directories.inside(log)) {
      if (!Files.isReadable(file) && Files.exists(file)) {
        throw new AccessDeniedException(file.toString());
      }
    }
  }

  private static Optional<Path> onlyGroup(Path directory) throws IOException {
    List<Path> groups = Directories.inside(DataFile.RAFT.in(directory));
    return groups.size() == 1 ? Optional.of(groups.get(0)) : Optional.empty();
  }

  private static List<String> members(Path group, List<String> damage) {
    try {
      return StoredReplica.members(group);
    } catch (IOException e) {
      damage.add("the list of members in " + group + " cannot be read: " + Reasons.of(e));
      return List.of();
    }
  }

  /** What the node had flushed. That may be well ahead of its newest snapshot. */
  private static Optional<Checkpoint> liveRows(Path live, Path work, List<String> damage) {
    Map<String, Path> files = Map.of();
    try {
      Path database = new LiveDirectory(live).current();
      if (database == null) {
        return Optional.empty();
      }
      files = byName(Directories.inside(database));
      AppliedMark mark = CheckpointMark.read(new Checkpoint("", 0, 0, files).layOut(work));
      return mark.index() == 0
          ? Optional.empty()
          : Optional.of(
              new Checkpoint(
                  "the live database at " + mark.index(), mark.term(), mark.index(), files));
    } catch (IOException | StoreException | IllegalArgumentException e) {
      damage.add(
          "the live database in "
              + live
              + " cannot be used: "
              + new Checkpoint("", 0, 0, files).reason(e));
      return Optional.empty();
    }
  }

  private static Map<String, Path> byName(List<Path> files) {
    return files.stream()
        .filter(Files::isRegularFile)
        .filter(file -> !file.getFileName().toString().matches("LOCK|LOG(\\..*)?"))
        .collect(Collectors.toMap(file -> file.getFileName().toString(), file -> file));
  }
}
