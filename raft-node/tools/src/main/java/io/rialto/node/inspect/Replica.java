package io.rialto.node.inspect;

import com.google.protobuf.ByteString;
import io.rialto.node.backup.RecordedBackups;
import io.rialto.node.directory.Identity;
import io.rialto.node.main.ReplicaMachine;
import io.rialto.node.offline.Checkpoint;
import io.rialto.node.offline.History;
import io.rialto.node.offline.History.Replay;
import io.rialto.node.offline.NodeDisk;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.ratis.StoredLog;
import io.rialto.node.raft.ratis.StoredLog.Range;
import io.rialto.node.statemachine.Takeovers;
import io.rialto.node.store.StateStore;
import io.rialto.proto.cluster.BackupCheckpoint;
import io.rialto.proto.cluster.BackupContents;
import io.rialto.proto.cluster.BackupRecord;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.Vote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A node's data directory or a backup folder.
 *
 * @param nodeId under which it reports hashes; empty for a backup, and if it is unknown
 * @param clusterId empty if it is unknown
 * @param incarnation 0 if it is unknown
 * @param facts what only this kind of replica has, for the summary, by label
 * @param recordedHashes the hashes after entries that backups have recorded
 * @param work a scratch directory
 */
record Replica(
    Path directory,
    String nodeId,
    String clusterId,
    long incarnation,
    Map<String, String> facts,
    Map<Long, ByteString> recordedHashes,
    History history,
    ReplicaMachine machine,
    Path work) {

  /** The rows after an entry, and where they come from. */
  record State(StateView rows, String origin, Runnable release) implements AutoCloseable {
    @Override
    public void close() {
      rows.close();
      release.run();
    }
  }

  /**
   * Reads either kind.
   *
   * @param jar what {@code --machine} says, or null
   */
  static Replica read(Path directory, String jar, Path work) throws IOException {
    Optional<NodeDisk> disk = NodeDisk.read(directory, work);
    if (disk.isPresent()) {
      return ofNode(disk.get(), jar, work);
    }
    RecordedBackups backups = new RecordedBackups(directory);
    if (backups.records().isEmpty()) {
      List<String> damage = backups.damage();
      if (!damage.isEmpty()) {
        throw new IOException(directory + " holds no intact backup: " + String.join("; ", damage));
      }
      throw new IOException(
          directory
              + (Files.exists(directory.resolve("cluster.json"))
                  ? " is a cluster's directory: name one node's, such as " + directory.resolve("n1")
                  : " holds neither a node's data nor a backup"));
    }
    return ofBackup(directory, backups, jar, work);
  }

  private static Replica ofNode(NodeDisk disk, String jar, Path work) throws IOException {
    String nodeId = disk.identity().map(Identity::nodeId).orElse("");
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("node", nodeId.isEmpty() ? "unknown: identity.properties is missing" : nodeId);
    facts.put(
        "members", disk.members().isEmpty() ? "not stored" : String.join(", ", disk.members()));
    facts.putAll(disk.markers().notes());
    if (!disk.hasVotes()) {
      facts.put("term and vote", "lost: a node cannot start on this directory");
    }
    disk.vote().ifPresent(vote -> facts.put("term and vote", text(vote)));
    StoredLog log = disk.history().log();
    if (log.lastIndex() >= 0) {
      facts.put("last entry", log.lastIndex() + " of term " + log.lastTerm());
    }
    return new Replica(
        disk.directory(),
        nodeId,
        disk.identity().map(Identity::clusterId).orElse(""),
        disk.incarnation().id(),
        facts,
        Map.of(),
        disk.history(),
        ReplicaMachine.of(disk.history(), work, jar),
        work);
  }

  private static String text(Vote vote) {
    return "term "
        + vote.getTerm()
        + (vote.getVotedFor().isEmpty() ? ", has not voted" : ", voted for " + vote.getVotedFor());
  }

  private static Replica ofBackup(Path directory, RecordedBackups backups, String jar, Path work)
      throws IOException {
    List<BackupRecord> records = backups.records();
    Map<Long, Checkpoint> checkpoints = new TreeMap<>();
    Map<Long, ByteString> hashes = new TreeMap<>();
    for (BackupRecord taken : records) {
      BackupCheckpoint stored = taken.getContents().getCheckpoint();
      long index = stored.getLogIndex();
      checkpoints.put(
          index,
          new Checkpoint(
              "the checkpoint at " + index, stored.getTerm(), index, backups.files(stored)));
      hashes.put(taken.getContents().getLastLogIndex(), taken.getContents().getHash());
    }
    BackupRecord latest = records.get(records.size() - 1);
    BackupContents contents = latest.getContents();
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put(
        "backups",
        records.size()
            + ", the latest up to log index "
            + contents.getLastLogIndex()
            + ", taken at "
            + Instant.ofEpochMilli(latest.getTakenMillis()));
    facts.put("members", String.join(", ", contents.getMembersList()));
    records.stream()
        .filter(taken -> !taken.getDispute().isEmpty())
        .reduce((earlier, later) -> later)
        .ifPresent(taken -> facts.put("disputed", RecordedBackups.dispute(taken)));
    StoredLog log = StoredLog.in(List.of(backups.log()), contents.getLastLogIndex());
    List<String> damage = new ArrayList<>(backups.damage());
    if (log.reachFrom(contents.getCheckpoint().getLogIndex()) < contents.getLastLogIndex()) {
      damage.add("the log of the latest backup is incomplete");
    }
    Takeovers takeovers = new Takeovers();
    checkpoints.values().forEach(checkpoint -> checkpoint.files().forEach(takeovers::add));
    History history = new History(List.copyOf(checkpoints.values()), log, damage, takeovers);
    return new Replica(
        directory,
        "",
        contents.getClusterId(),
        Incarnations.of(contents.getClusterId(), contents.getClusterLife()),
        facts,
        hashes,
        history,
        ReplicaMachine.of(history, work, jar),
        work);
  }

  /** False only if the two are known to belong to different clusters. */
  boolean isSameCluster(Replica other) {
    return (clusterId.isEmpty() || other.clusterId.isEmpty() || clusterId.equals(other.clusterId))
        && !Incarnations.differ(incarnation, other.incarnation);
  }

  /** The indexes whose rows can be shown: without the state machine's code, only stored ones. */
  List<Range> showable() {
    return machine.hasCode()
        ? history.reachable()
        : history.checkpoints().stream()
            .map(Checkpoint::index)
            .distinct()
            .sorted()
            .map(index -> new Range(index, index))
            .toList();
  }

  /** The last of them. */
  long latest() throws IOException {
    List<Range> showable = showable();
    if (showable.isEmpty()) {
      throw new IOException(
          directory + " holds no rows" + (machine.hasCode() ? "" : " yet: name --machine"));
    }
    return showable.get(showable.size() - 1).last();
  }

  State at(long index) throws IOException {
    Checkpoint base = history.base(index, index);
    if (!machine.hasCode() && base.index() == index) {
      StateStore store = base.open(work);
      return new State(StateView.of(store.reader(), () -> {}), base.name(), store::close);
    }
    Replay replay = history.replay(index, machine.blueprint(), work);
    return new State(replay.state().view(), replay.origin(), replay::close);
  }
}
