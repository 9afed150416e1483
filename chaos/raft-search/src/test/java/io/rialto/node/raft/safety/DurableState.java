package io.rialto.node.raft.safety;

import io.rialto.proto.cluster.KnownAddresses;
import io.rialto.proto.cluster.MemberMove;
import io.rialto.ratis.StoredConfiguration;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The Raft state that a node's disk would hold if every unsynced change were lost.
 *
 * @param storedConfiguration the default instance if there is none
 * @param moves those in the file {@code addresses}
 */
record DurableState(
    long term,
    String vote,
    NavigableMap<Long, LogEntryProto> log,
    TermIndex snapshot,
    LogEntryProto storedConfiguration,
    List<MemberMove> moves) {
  private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+).*");
  private static final Pattern SNAPSHOT = Pattern.compile("(\\d+)_(\\d+)");

  static final DurableState EMPTY =
      new DurableState(
          0,
          "",
          new TreeMap<>(),
          TermIndex.INITIAL_VALUE,
          LogEntryProto.getDefaultInstance(),
          List.of());

  static DurableState of(Inode root) throws IOException {
    // The name of the one Raft group changes with a restore.
    Inode group =
        root.child("raft").syncedEntries.values().stream()
            .filter(child -> child.isDirectory)
            .findFirst()
            .orElseGet(() -> new Inode(true));
    Inode current = group.child("current");
    Properties metadata = new Properties();
    metadata.load(new ByteArrayInputStream(current.child("raft-meta").syncedBytes));
    NavigableMap<Long, LogEntryProto> log = new TreeMap<>();
    for (Map.Entry<String, Inode> file : current.syncedEntries.entrySet()) {
      Matcher name = SEGMENT.matcher(file.getKey());
      if (name.matches()) {
        file.getValue()
            .syncedLog(Long.parseLong(name.group(1)))
            .forEach(entry -> log.put(entry.getIndex(), entry));
      }
    }
    return new DurableState(
        Long.parseLong(metadata.getProperty("term", "0")),
        metadata.getProperty("votedFor", ""),
        log,
        newestSnapshot(group),
        StoredConfiguration.parse(current.child("raft-meta.conf").syncedBytes),
        movesIn(root.child("addresses").syncedBytes));
  }

  /** The file begins with a checksum. */
  private static List<MemberMove> movesIn(byte[] file) throws IOException {
    int start = Math.min(Integer.BYTES, file.length);
    return KnownAddresses.parser().parseFrom(file, start, file.length - start).getMovesList();
  }

  /** Whether it has this move, or a later one of the same member. */
  boolean knows(MemberMove move) {
    return moves.stream()
        .anyMatch(
            own ->
                own.getMember().getNodeId().equals(move.getMember().getNodeId())
                    && own.getLogIndex() >= move.getLogIndex());
  }

  /** During an install, the previous snapshots are in a directory whose name starts with "sm". */
  private static TermIndex newestSnapshot(Inode group) {
    return group.syncedEntries.subMap("sm", "sn").values().stream()
        .flatMap(directory -> directory.syncedEntries.entrySet().stream())
        .filter(snapshot -> isComplete(snapshot.getValue()))
        .map(snapshot -> SNAPSHOT.matcher(snapshot.getKey()))
        .filter(Matcher::matches)
        .map(
            name -> TermIndex.valueOf(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
        .max(Comparator.naturalOrder())
        .orElse(TermIndex.INITIAL_VALUE);
  }

  private static boolean isComplete(Inode snapshot) {
    return (snapshot.child("READY").wasSynced || snapshot.child("CURRENT.md5").wasSynced)
        && snapshot.syncedEntries.entrySet().stream()
            .allMatch(file -> file.getValue().wasSynced || file.getKey().startsWith("."));
  }

  boolean holds(TermIndex entry) {
    LogEntryProto logged = log.get(entry.getIndex());
    return entry.getIndex() <= snapshot.getIndex()
        ? entry.getTerm() <= snapshot.getTerm()
        : logged != null && logged.getTerm() == entry.getTerm();
  }

  List<LogEntryProto> entriesNotIn(DurableState other) {
    return log.values().stream()
        .filter(entry -> !entry.equals(other.log.get(entry.getIndex())))
        .toList();
  }

  TermIndex last() {
    return log.isEmpty() || log.lastKey() < snapshot.getIndex()
        ? snapshot
        : TermIndex.valueOf(log.lastEntry().getValue());
  }

  /** The newest in the log, unless the stored one has a higher index. */
  Optional<LogEntryProto> configuration() {
    return Stream.concat(
            log.tailMap(snapshot.getIndex(), false).values().stream(),
            Stream.of(storedConfiguration))
        .filter(LogEntryProto::hasConfigurationEntry)
        .max(Comparator.comparingLong(LogEntryProto::getIndex));
  }

  @Override
  public String toString() {
    return "term "
        + term
        + ", vote '"
        + vote
        + "', snapshot "
        + snapshot
        + ", last entry "
        + last();
  }
}
