package io.rialto.node.raft.ratis;

import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import io.rialto.node.directory.Floor;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.raft.Configuration;
import io.rialto.node.raft.ratis.floor.FloorMark;
import io.rialto.node.raft.ratis.floor.LogEnd;
import io.rialto.node.store.Directories;
import io.rialto.proto.cluster.Vote;
import io.rialto.ratis.StoredConfiguration;
import io.rialto.ratis.StoredVote;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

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

  private static final List<String> NOT_COPIED =
      DataFile.with(DataFile.Trait.NOT_COPIED).stream().map(DataFile::fileName).toList();

  /** Ratis' directory in a node's data directory. */
  public static Path group(Path directory, String clusterId) {
    return DataFile.RAFT.in(directory).resolve(groupId(clusterId).getUuid().toString());
  }

  /** Writes the Raft metadata of a node that has voted for nobody in this term. */
  public static void writeTermWithoutVote(Path group, long term) throws IOException {
    DurableFiles.write(
        DataFile.VOTE.inGroup(group),
        "term=" + term + "\nvotedFor=" + RaftStorageMetadata.getDefault().getVotedFor() + "\n");
  }

  /** A stopped node's term and vote; empty if their file is missing or damaged. */
  public static Optional<Vote> vote(Path group) throws IOException {
    return StoredVote.read(DataFile.LOG.inGroup(group)).map(RaftSafety::toProto);
  }

  /** Whether a node runs on this directory of Ratis. Needs no right to write. */
  public static boolean isInUse(Path group) throws IOException {
    Path lock = DataFile.RATIS_LOCK.inGroup(group);
    if (!Files.exists(lock)) {
      return false;
    }
    try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.READ);
        FileLock free = channel.tryLock(0, Long.MAX_VALUE, true)) {
      return free == null;
    } catch (OverlappingFileLockException byThisProcess) {
      return true;
    }
  }

  /** The voters of the last configuration that the node applied; none if it has applied none. */
  public static List<String> members(Path group) throws IOException {
    Path configuration = DataFile.CONFIGURATION.inGroup(group);
    return Files.exists(configuration)
        ? voters(StoredConfiguration.parse(Files.readAllBytes(configuration)))
        : List.of();
  }

  /**
   * Whether the node has ever stored a committed configuration, even one that it has lost since.
   */
  public static boolean hasHadConfiguration(Path group) throws IOException {
    return Files.exists(DataFile.CONFIGURATION.inGroup(group))
        || new LogEnd(group, () -> false).hadConfiguration();
  }

  /** The entry that a node which started empty is catching up to; 0 if there is none. */
  public static long floorIndex(Path directory) throws IOException {
    return FloorMark.read(directory).floor().map(Floor::logIndex).orElse(0L);
  }

  /** The other voters in the stored configuration; none if that is missing or damaged. */
  public static List<Member> otherVoters(Path group, Membership configured) throws IOException {
    Membership stored =
        Membership.ofNewcomer(configured.clusterId(), configured.self(), configured.members());
    try {
      byte[] bytes = Files.readAllBytes(DataFile.CONFIGURATION.inGroup(group));
      Configuration.read(StoredConfiguration.parse(bytes).getConfigurationEntry(), stored);
      return stored.others();
    } catch (NoSuchFileException | InvalidProtocolBufferException unusable) {
      return List.of();
    }
  }

  /** Whether the stored configuration is intact, and has this voter alone. */
  public static boolean hasOnlyVoter(Path group, String id) throws IOException {
    try {
      byte[] bytes = Files.readAllBytes(DataFile.CONFIGURATION.inGroup(group));
      return voters(StoredConfiguration.parse(bytes)).equals(List.of(id));
    } catch (NoSuchFileException | InvalidProtocolBufferException unusable) {
      return false;
    }
  }

  /** What the node had stored and has lost since, given the last index of its log and state. */
  public static List<String> losses(Path group, long lastIndex, boolean hasMembers)
      throws IOException {
    LogEnd end = new LogEnd(group, () -> hasMembers);
    List<String> losses = new ArrayList<>();
    LogRecovery.missing(end.read(), lastIndex).ifPresent(losses::add);
    if (end.hadConfiguration() && !hasMembers) {
      losses.add(RaftSafety.MEMBERS_LOST);
    }
    LogRecovery.voteFault(DataFile.LOG.inGroup(group), 0).ifPresent(losses::add);
    return losses;
  }

  static List<String> voters(LogEntryProto entry) {
    return entry.getConfigurationEntry().getPeersList().stream()
        .map(RaftPeerProto::getId)
        .map(id -> id.toStringUtf8())
        .sorted()
        .toList();
  }

  /**
   * Copies it into a node's data directory, for another cluster; all of it is on the disk then. The
   * state itself is made anew from it when the node starts.
   */
  public void copyTo(Path directory, String clusterId) throws IOException {
    Path target = group(directory, clusterId);
    DurableFiles.createDirectories(target.getParent());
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
    Directories.sync(target.getParent());
  }

  /**
   * One Raft group serves one shard of users; its id follows from the cluster's name and the shard.
   */
  public static RaftGroupId groupId(String clusterId) {
    String name = "rialto/" + clusterId + "/shard-0";
    return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
  }
}
