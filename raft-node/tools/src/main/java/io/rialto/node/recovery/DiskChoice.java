package io.rialto.node.recovery;

import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Identity;
import io.rialto.node.offline.History;
import io.rialto.node.offline.NodeDisk;
import io.rialto.proto.cluster.Incarnations;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Which of the disks that are left a recovery starts from. A disk that may be wrong is taken only
 * if it is the one that the operator named.
 *
 * @param isNamed whether the operator named exactly one directory
 */
record DiskChoice(List<NodeDisk> disks, boolean isNamed) {

  /** Raft's rule: the greater log holds all that the other one acknowledged. */
  private static final Comparator<NodeDisk> BY_LAST_ENTRY =
      Comparator.comparingLong((NodeDisk disk) -> disk.history().lastTerm())
          .thenComparingLong(disk -> disk.history().lastIndex());

  private static final Comparator<NodeDisk> BY_MERIT =
      BY_LAST_ENTRY
          .thenComparing(disk -> isWhole(disk.history()))
          .thenComparingLong(DiskChoice::newestRows);

  private static long newestRows(NodeDisk disk) {
    return disk.history().checkpoints().stream().mapToLong(rows -> rows.index()).max().orElse(0);
  }

  /** Whether the state after the disk's last entry can be made. */
  static boolean isWhole(History history) {
    return !history.log().endsInDamage() && history.reaches(history.lastIndex());
  }

  /** The trustworthy disk with the latest entry. */
  NodeDisk best() throws IOException {
    if (disks.isEmpty()) {
      throw new IOException("there is nothing to recover from");
    }
    requireOneCluster();
    NodeDisk best =
        disks.stream()
            .filter(
                disk ->
                    isNamed
                        || (!disk.markers().has(DataFile.DIVERGED) && disk.identity().isPresent()))
            .max(BY_MERIT)
            .orElseThrow(
                () ->
                    new IOException(
                        "each of these disks has diverged or lost its identity, so you have to choose."
                            + " Compare them with `rialto inspect --diff A B`, and name one with"
                            + " --from"));
    for (NodeDisk other : disks) {
      if (BY_LAST_ENTRY.compare(other, best) > 0) {
        throw new IOException(
            "%s has diverged or lost its identity, but its log is later than that of %s and may hold acknowledged commands, so you have to choose. Compare them with `rialto inspect --diff A B`, and name one with --from"
                .formatted(other.name(), best.name()));
      }
    }
    return best;
  }

  private void requireOneCluster() throws IOException {
    Set<String> clusters =
        disks.stream()
            .flatMap(disk -> disk.identity().stream())
            .map(Identity::clusterId)
            .collect(Collectors.toCollection(TreeSet::new));
    if (clusters.size() > 1) {
      throw new IOException("these are of several clusters: " + String.join(", ", clusters));
    }
    List<NodeDisk> known = disks.stream().filter(disk -> disk.incarnation().id() != 0).toList();
    if (known.stream()
        .anyMatch(
            disk ->
                Incarnations.differ(disk.incarnation().id(), known.get(0).incarnation().id()))) {
      throw new IOException(
          known.stream()
              .map(
                  disk ->
                      disk.directory()
                          + " has incarnation "
                          + Incarnations.text(disk.incarnation().id()))
              .collect(
                  Collectors.joining(
                      ", ",
                      "these are of several clusters: ",
                      ". Name only those of one cluster in --from")));
    }
  }

  /** The ids of the new cluster's nodes: the members that the chosen disk knew last. */
  List<String> members(NodeDisk chosen) {
    if (!chosen.members().isEmpty()) {
      return chosen.members();
    }
    List<String> named =
        disks.stream()
            .flatMap(disk -> disk.identity().stream())
            .map(Identity::nodeId)
            .distinct()
            .sorted()
            .toList();
    return named.isEmpty() ? List.of("n1") : named;
  }

  /** Whether enough intact disks are here for the best to hold all that was acknowledged. */
  boolean hasMajority(List<String> members) {
    return startable(members).size() > members.size() / 2;
  }

  private List<String> startable(List<String> members) {
    return disks.stream()
        .filter(DiskChoice::canStart)
        .map(NodeDisk::name)
        .filter(members::contains)
        .distinct()
        .sorted()
        .toList();
  }

  /** A majority that can start needs no new cluster: it holds all that was acknowledged. */
  void requireLoss(List<String> members) throws IOException {
    if (hasMajority(members)) {
      throw new IOException(
          "a majority is here ("
              + String.join(", ", startable(members))
              + " of "
              + String.join(", ", members)
              + ") and holds all that was acknowledged: start it. If its nodes halt again, keep"
              + " their directories and start a corrected release or jar on them, or name the last"
              + " entry to keep with --at"
              + " (docs/operating/recovery.md)");
    }
  }

  private static boolean canStart(NodeDisk disk) {
    return disk.identity().isPresent()
        && disk.hasVotes()
        && !disk.markers().has(DataFile.DIVERGED)
        && !disk.markers().has(DataFile.REMOVED)
        && disk.history().damage().isEmpty()
        && isWhole(disk.history());
  }
}
