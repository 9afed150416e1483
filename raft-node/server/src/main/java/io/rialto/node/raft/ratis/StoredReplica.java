package io.rialto.node.raft.ratis;

import io.rialto.node.raft.LogDamagedException;
import io.rialto.node.raft.RaftNode;
import io.rialto.node.store.Directories;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/**
 * The log and the snapshots that a stopped node has on its disk.
 *
 * @param group the engine's directory of them
 * @param members the ids of all nodes of the cluster, as the engine last knew them
 * @param term of the last entry
 * @param index of the last entry
 * @param timeMillis the leader's clock when it wrote that entry, in milliseconds since 1970; 0 if
 *     the log does not say
 */
public record StoredReplica(
    Path group, List<String> members, long term, long index, long timeMillis) {

  /**
   * Of two replicas of one cluster the greater one holds all that the other one was acknowledged.
   */
  public static final Comparator<StoredReplica> BY_LAST_ENTRY =
      Comparator.comparingLong(StoredReplica::term).thenComparingLong(StoredReplica::index);

  private static final String LOCK = "in_use.lock";

  /** Of the moment: files that are on their way in, and who is at work. */
  private static final Set<String> NOT_COPIED = Set.of("tmp", LOCK);

  /**
   * Reads all of a node's log.
   *
   * @param directory the node's data directory
   * @return empty if it holds neither an entry nor a snapshot
   * @throws LogDamagedException if the log holds damage other than a torn end
   * @throws IOException also if a node is at work there
   */
  public static Optional<StoredReplica> in(Path directory, String clusterId) throws IOException {
    Path group =
        directory.resolve("raft").resolve(RaftNode.groupId(clusterId).getUuid().toString());
    if (!Files.isDirectory(group)) {
      return Optional.empty();
    }
    requireIdle(group);
    LogScan.Found log = LogScan.check(group.resolve("current"));
    List<SnapshotDirectory.StoredSnapshot> snapshots =
        new SnapshotDirectory(group.resolve("sm")).adoptReceived();
    long snapshotIndex = snapshots.isEmpty() ? 0 : snapshots.get(0).index();
    if (log.last() == null && snapshotIndex == 0) {
      return Optional.empty();
    }
    boolean logIsNewer = log.last() != null && log.lastIndex() >= snapshotIndex;
    return Optional.of(
        new StoredReplica(
            group,
            members(group.resolve("current")),
            logIsNewer ? log.last().getTerm() : snapshots.get(0).term(),
            logIsNewer ? log.lastIndex() : snapshotIndex,
            logIsNewer ? timeMillis(log.lastOfMachine()) : 0));
  }

  /** Writes the Raft metadata of a node that has voted for nobody in this term. */
  public static void writeTermWithoutVote(Path group, long term) throws IOException {
    Path current = Files.createDirectories(group.resolve("current"));
    Files.writeString(
        current.resolve("raft-meta"),
        "term=" + term + "\nvotedFor=" + RaftStorageMetadata.getDefault().getVotedFor() + "\n");
  }

  private static void requireIdle(Path group) throws IOException {
    Path lock = group.resolve(LOCK);
    if (Files.exists(lock)) {
      try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE);
          FileLock free = channel.tryLock()) {
        if (free == null) {
          throw new IOException("a node is at work on it: stop that first");
        }
      }
    }
  }

  private static List<String> members(Path current) throws IOException {
    Path configuration = current.resolve("raft-meta.conf");
    if (!Files.exists(configuration)) {
      return List.of();
    }
    return LogEntryProto.parseFrom(Files.readAllBytes(configuration))
        .getConfigurationEntry()
        .getPeersList()
        .stream()
        .map(RaftPeerProto::getId)
        .map(id -> id.toStringUtf8())
        .sorted()
        .toList();
  }

  private static long timeMillis(LogEntryProto entry) throws IOException {
    return entry == null
        ? 0
        : LogEntry.parseFrom(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer())
            .getStampMillis();
  }

  /**
   * Copies it into a node's data directory, for another cluster; all of it is on the disk then. The
   * state itself is made anew from it when the node starts.
   */
  public void copyTo(Path directory, String clusterId) throws IOException {
    Path target =
        directory.resolve("raft").resolve(RaftNode.groupId(clusterId).getUuid().toString());
    Files.createDirectories(target.getParent());
    Files.walkFileTree(
        group,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path from, BasicFileAttributes attributes)
              throws IOException {
            if (NOT_COPIED.contains(from.getFileName().toString())) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            Files.createDirectory(target.resolve(group.relativize(from)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path from, BasicFileAttributes attributes)
              throws IOException {
            if (!NOT_COPIED.contains(from.getFileName().toString())) {
              Path to = target.resolve(group.relativize(from));
              Files.copy(from, to);
              Directories.sync(to);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path from, IOException failure)
              throws IOException {
            if (failure != null) {
              throw failure;
            }
            Directories.sync(target.resolve(group.relativize(from)));
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
