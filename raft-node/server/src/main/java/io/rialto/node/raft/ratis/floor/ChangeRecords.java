package io.rialto.node.raft.ratis.floor;

import io.rialto.files.DurableFiles;
import io.rialto.node.directory.DataFile;
import io.rialto.node.store.Directories;
import io.rialto.ratis.StoredConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of each joint configuration outside the log, until the node has applied it or a
 * later one. A node that loses such an entry with its log's tail still knows which voters may hold
 * what it has lost. Like {@link LogEnd}, the files are in Ratis' {@code tmp} directory.
 * Thread-safe.
 *
 * <p>Each is named {@code change-<term>_<index>}, and has the format of {@code raft-meta.conf}.
 */
public final class ChangeRecords {
  private static final String PREFIX = DataFile.CHANGE.fileName();

  private static final Logger LOG = LoggerFactory.getLogger(ChangeRecords.class);

  private final Path directory;
  private final StoredConfiguration applied;
  private final Map<Path, LogEntryProto> records = new ConcurrentHashMap<>();

  public ChangeRecords(Path group, StoredConfiguration applied) {
    this.directory = DataFile.TMP.inGroup(group);
    this.applied = applied;
  }

  public void open() throws IOException {
    for (Path file : Directories.inside(directory)) {
      if (file.getFileName().toString().startsWith(PREFIX)) {
        try {
          records.put(file, StoredConfiguration.parse(Files.readAllBytes(file)));
        } catch (InvalidProtocolBufferException e) {
          LOG.warn("{} is damaged, and is deleted: {}", file, e.getMessage());
          DurableFiles.delete(file);
        }
      }
    }
    dropApplied();
  }

  /** Comes before the entry is written to the log. */
  public void add(LogEntryProto joint) throws IOException {
    dropApplied();
    Path file = directory.resolve(PREFIX + joint.getTerm() + "_" + joint.getIndex());
    DurableFiles.write(
        file, out -> out.write(StoredConfiguration.withChecksum(joint.toByteArray())));
    records.put(file, joint);
  }

  private void dropApplied() throws IOException {
    TermIndex last = applied.committed().map(TermIndex::valueOf).orElse(TermIndex.INITIAL_VALUE);
    for (Map.Entry<Path, LogEntryProto> record : Map.copyOf(records).entrySet()) {
      if (TermIndex.valueOf(record.getValue()).compareTo(last) <= 0) {
        DurableFiles.delete(record.getKey());
        records.remove(record.getKey());
      }
    }
  }

  /** The old and the new voters of the changes that a log with this last entry lacks. */
  List<RaftPeer> votersAfter(TermIndex last) {
    List<RaftPeer> voters = new ArrayList<>();
    for (LogEntryProto joint : records.values()) {
      if (TermIndex.valueOf(joint).compareTo(last) > 0) {
        RaftConfigurationProto change = joint.getConfigurationEntry();
        voters.addAll(ProtoUtils.toRaftPeers(change.getOldPeersList()));
        voters.addAll(ProtoUtils.toRaftPeers(change.getPeersList()));
      }
    }
    return voters;
  }
}
