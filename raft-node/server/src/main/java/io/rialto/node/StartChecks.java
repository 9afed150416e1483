package io.rialto.node;

import io.rialto.node.bootstrap.JoinRecord;
import io.rialto.node.hosting.HostedMachine;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.offline.JarAdoption;
import io.rialto.node.ops.AddressException;
import io.rialto.node.ops.Advice;
import io.rialto.node.ops.DirectoryMark;
import io.rialto.node.ops.Identity;
import io.rialto.node.ops.Identity.ForeignDirectoryException;
import io.rialto.node.ops.Member;
import io.rialto.node.ops.NodeOptions;
import io.rialto.node.store.NativeLibrary;
import io.rialto.node.store.StoreOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What keeps a node from starting on a data directory. */
final class StartChecks {
  /** What a node's JVM takes beside its heap (docs/operating/capacity.md). */
  private static final long JVM_MEGABYTES = 200;

  private StartChecks() {}

  /** A warning, since the kernel's kill leaves no line in the log. A light load may still fit. */
  static Optional<String> memoryShortage(long memoryBytes, long heapBytes, StoreOptions store) {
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

  /** The likely cause is a member that starts without its volume. */
  static void refuseIfAtAMembersAddress(Path directory, JoinRecord told)
      throws IOException, ForeignDirectoryException {
    if (Identity.in(directory).isEmpty()) {
      refuseIfAtAMembersAddress(directory, told.self(), told.members());
    }
  }

  /** Compares addresses by name, and by what the name resolves to. Blocks. */
  static void refuseIfAtAMembersAddress(Path directory, Member self, List<Member> members)
      throws ForeignDirectoryException {
    InetSocketAddress own = new InetSocketAddress(self.raft().host(), self.raft().port());
    Optional<Member> member =
        members.stream()
            .filter(other -> other.raft().port() == own.getPort())
            .filter(other -> own.equals(new InetSocketAddress(other.raft().host(), own.getPort())))
            .findFirst();
    if (member.isPresent()) {
      String id = member.get().id();
      throw new ForeignDirectoryException(
          "%s holds no node, but %s is the Raft address of the member %s. If this is %s, check --data and that its disk is mounted. If its data is lost, rebuild it (docs/operating/exit-codes.md), or join with another --address, on an empty directory"
              .formatted(directory, self.raft(), id, id));
    }
  }

  static void requireFreePorts(Member self, NodeOptions options) throws AddressException {
    self.raft().requireFree("--members");
    self.service().requireFree("--members");
    if (options.health() != null) {
      options.health().requireFree("--health");
    }
  }

  /** Checks a custom state machine's jar against the directory, and records it there. */
  static void adoptJar(Path directory, HostedMachine machine, StartKind kind) throws IOException {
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
