package io.rialto.node.raft.safety;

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
 */
record DurableState(
    long term,
    String vote,
    NavigableMap<Long, LogEntryProto> log,
    TermIndex snapshot,
    LogEntryProto storedConfiguration) {
  private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+).*");
  private static final Pattern SNAPSHOT = Pattern.compile("(\\d+)_(\\d+)");

  static final DurableState EMPTY =
      new DurableState(
          0, "", new TreeMap<>(), TermIndex.INITIAL_VALUE, LogEntryProto.getDefaultInstance());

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
        StoredConfiguration.parse(current.child("raft-meta.conf").syncedBytes));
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
