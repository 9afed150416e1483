package io.rialto.node.lifecycle;

import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.DirectoryMark;
import io.rialto.node.directory.Identity;
import io.rialto.node.directory.Identity.ForeignDirectoryException;
import io.rialto.node.directory.Incarnation;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.member.AddressException;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.OwnCluster;
import io.rialto.node.offline.JarAdoption;
import io.rialto.node.offline.NodeDisk;
import io.rialto.node.options.NodeOptions;
import io.rialto.node.process.Advice;
import io.rialto.node.raft.ratis.StoredReplica;
import io.rialto.node.repair.RestartRepair;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.store.Directories;
import io.rialto.node.store.NativeLibrary;
import io.rialto.node.store.StoreOptions;
import io.rialto.proto.cluster.Incarnations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What keeps a node from starting on a data directory. */
public final class StartChecks {
  /** What a node's JVM takes beside its heap (docs/operating/capacity.md). */
  private static final long JVM_MEGABYTES = 200;

  private StartChecks() {}

  /** A warning, since the kernel's kill leaves no line in the log. A light load may still fit. */
  public static Optional<String> memoryShortage(
      long memoryBytes, long heapBytes, StoreOptions store) {
    long heap = heapBytes >> 20;
    long caches = store.blockCacheBytes() >> 20;
    if (heap + caches + JVM_MEGABYTES <= memoryBytes >> 20) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "too little memory: %d MB, for a heap of %d MB, %d MB of RocksDB's caches and about %d MB of the JVM's own."
                + " Under load the kernel may kill this node (exit code 137): add memory, or lower -Xmx",
            memoryBytes >> 20,
            heap,
            caches,
            JVM_MEGABYTES));
  }

  /** Warnings about a setup that works only in part. */
  static List<String> setupWarnings(Path directory, Member self) {
    List<String> warnings = new ArrayList<>();
    if (self.raft().isEveryAddress() || self.service().isEveryAddress()) {
      warnings.add(
          "this node advertises a wildcard address (%s/%s), at which other hosts cannot reach it: use its host's name or address"
              .formatted(self.raft(), self.service()));
    }
    for (Path part : List.of(DataFile.RAFT.in(directory), DataFile.LIVE.in(directory))) {
      if (Files.isSymbolicLink(part) || isMountPoint(part)) {
        warnings.add(
            part
                + " is a link or a mount point, which disk thresholds, size metrics and rebuilds do not allow for: keep the data directory on one file system");
      }
    }
    return warnings;
  }

  private static boolean isMountPoint(Path folder) {
    try {
      return !Files.getFileStore(folder).equals(Files.getFileStore(folder.getParent()));
    } catch (IOException missingOrUnknown) {
      return false;
    }
  }

  static void refuseIfDiverged(Path directory) throws IOException, DivergedException {
    String reason = DirectoryMark.diverged(directory).reason();
    if (reason != null) {
      throw new DivergedException(
          "the state in " + directory + " diverged: " + reason + ". " + Advice.REBUILD_OR_RECOVER);
    }
  }

  static void refuseIfRemoved(Path directory) throws IOException, RemovedException {
    String reason = DirectoryMark.removed(directory).reason();
    if (reason != null) {
      throw new RemovedException(
          "the cluster has let this node go: "
              + reason
              + ". It can --join again on another, empty directory. Keep this one until"
              + " `rialto cluster status` shows a leader");
    }
  }

  /**
   * A restored directory has no configuration yet, so Ratis counts quorums by the command line.
   * With different lists, the nodes would form two clusters.
   */
  static void requireRestoredVoters(Path directory, NodeOptions options)
      throws IOException, ForeignDirectoryException {
    Identity restored = Identity.in(directory).filter(own -> !own.voters().isEmpty()).orElse(null);
    if (restored == null
        || RestartRepair.isRebuilding(directory)
        || StoredReplica.hasHadConfiguration(
            StoredReplica.group(directory, restored.clusterId()))) {
      return;
    }
    List<Member> named = options.join().isEmpty() ? options.members() : List.of();
    if (!named.stream().map(Member::id).sorted().toList().equals(restored.voters())) {
      throw new ForeignDirectoryException(
          "%s was restored or recovered for the voters %s. Start it with --id %s, --cluster-id %s and exactly these voters in --members, at any addresses, and without --join. Change the members once the cluster runs"
              .formatted(
                  directory,
                  String.join(", ", restored.voters()),
                  restored.nodeId(),
                  restored.clusterId()));
    }
  }

  /** With {@code --join}, a node takes the cluster's id from its directory or from a member. */
  static void refuseIfFromBeforeARestore(Membership joined, NodeOptions options)
      throws ForeignDirectoryException {
    if (Incarnations.namedBy(options.clusterId()) != 0
        && !options.clusterId().equals(joined.clusterId())) {
      throw new ForeignDirectoryException(
          "--cluster-id names the restored cluster %s, but with --join this node belongs to cluster %s. Check --data and the mounted volume, and replace --join with --id and --members"
              .formatted(options.clusterId(), joined.clusterId()));
    }
  }

  /** Comes before a repair, which must know whose data it replaces. */
  static void loadIncarnation(Path directory, Identity identity, OwnCluster cluster)
      throws IOException {
    Path group = StoredReplica.group(directory, identity.clusterId());
    Optional<Incarnation> found = Incarnation.recorded(Optional.of(identity), group);
    if (found.isEmpty() && !Identity.isUnused(directory)) {
      // The scrubber deletes what a kill leaves there.
      Path work = Files.createDirectories(DataFile.SCRUB.in(directory));
      try {
        found = NodeDisk.read(directory, work).map(NodeDisk::incarnation);
      } finally {
        Directories.deleteFully(work);
      }
    }
    cluster.open(group, found.orElse(Incarnation.UNKNOWN));
  }

  static void requireProtected(Membership membership, NodeOptions options) {
    options.requireProtected(membership.listening(), sourceOfAddresses(membership, options));
  }

  static void requireFreePorts(Membership membership, NodeOptions options) throws AddressException {
    String source = sourceOfAddresses(membership, options);
    membership.listening().raft().requireFree(source);
    membership.listening().service().requireFree(source);
    if (options.health() != null) {
      options.health().requireFree("--health");
    }
  }

  private static String sourceOfAddresses(Membership membership, NodeOptions options) {
    String id = membership.nodeId();
    if (options.listen(id).isPresent()) {
      return "--listen";
    }
    if (options.moveTo(id).isPresent()) {
      return "--move-to";
    }
    if (membership.moves().inForce(id).isPresent()) {
      return "the recorded move of " + id + ", which --move-to changes";
    }
    return options.join().isEmpty() ? "--members" : "--address";
  }

  /** Checks a custom state machine's jar against the directory, and records it there. */
  public static void adoptJar(Path directory, HostedMachine machine, StartKind kind)
      throws IOException {
    if (machine.code().isEmpty()) {
      return;
    }
    Optional<String> unfit =
        kind instanceof StartKind.New
            ? machine.whyUnfitFor(machine.mark(), Chassis.NEWEST_FORM)
            : Optional.empty();
    if (unfit.isPresent()) {
      throw new IllegalArgumentException("--machine: " + unfit.get());
    }
    JarAdoption.require(directory, machine);
  }

  static void loadDatabase(Path folder) throws IOException {
    try {
      NativeLibrary.load(folder);
    } catch (UnsatisfiedLinkError e) {
      throw new NativeCodeException(
          "the database's native code cannot be run from "
              + folder
              + ", which is on "
              + Files.getFileStore(folder)
              + "; if that is mounted noexec, remount it with exec or choose another place with"
              + " --data",
          e);
    }
  }

  static final class NativeCodeException extends IOException {
    private static final long serialVersionUID = 1L;

    NativeCodeException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  static final class DivergedException extends Exception {
    private static final long serialVersionUID = 1L;

    DivergedException(String message) {
      super(message);
    }
  }

  static final class RemovedException extends Exception {
    private static final long serialVersionUID = 1L;

    RemovedException(String message) {
      super(message);
    }
  }
}
