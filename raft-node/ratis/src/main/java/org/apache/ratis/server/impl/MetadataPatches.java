package org.apache.ratis.server.impl;

import io.rialto.ratis.PatchContext;
import io.rialto.ratis.Replaces;
import io.rialto.ratis.Replaces.CallerField;
import io.rialto.ratis.StoredConfiguration;
import io.rialto.ratis.StoredVote;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/**
 * Stores the term, the vote and the configuration durably, or reports the failure. Ratis does not
 * fsync its rename, and renames the temporary file even if writing it has failed.
 */
final class MetadataPatches {
  private MetadataPatches() {}

  @Replaces(call = "persistMetadata", in = "ServerState.persistMetadata")
  static void storeVote(
      RaftLog log, RaftStorageMetadata metadata, @CallerField("server") RaftServerImpl server)
      throws IOException {
    StoredVote vote = PatchContext.of(server).vote();
    PatchContext.reportingFailure(
        server.getStateMachine(),
        () -> vote.store(metadata.getTerm(), metadata.getVotedFor().toString()));
  }

  @Replaces(call = "writeRaftConfiguration", in = "RaftServerImpl.applyLogToStateMachine")
  static void storeConfiguration(ServerState state, LogEntryProto applied, RaftServerImpl server)
      throws IOException {
    PatchContext.reportingFailure(
        server.getStateMachine(), () -> PatchContext.of(server).configuration().applied(applied));
  }

  /**
   * Ratis would fail on a damaged or empty {@code raft-meta.conf} before the state machine opens.
   * That reads the file next, and halts with a reason by which the node can repair itself.
   */
  @Replaces(call = "readRaftConfiguration", in = "ServerState.initialize")
  static RaftConfiguration readConfiguration(RaftStorageImpl storage) {
    try {
      return storage.readRaftConfiguration();
    } catch (IOException | RuntimeException e) {
      RaftStorage.LOG.warn("cannot read {}: {}", StoredConfiguration.FILE, e.toString());
      return null;
    }
  }

  /**
   * Ratis would keep the first members in {@code raft-meta.bootstrap}, and refuse to start with
   * others until {@code raft-meta.conf} exists. The node itself decides with which it starts.
   */
  @Replaces(call = "writeBootstrapConfiguration", in = "ServerState.initialize")
  static void skipBootstrapFile(RaftStorageImpl storage, RaftConfiguration first) {}

  /**
   * After a crash during a snapshot install, the stored configuration and a deposed leader's log
   * entry can have the same index. Ratis would refuse to start; the log's entry counts until a
   * leader replaces it.
   */
  @Replaces(call = "addConfiguration", in = "ServerState.setRaftConf")
  static void putConfiguration(ConfigurationManager configurations, RaftConfiguration added) {
    synchronized (configurations) {
      if (configurations.getCurrent().getLogEntryIndex() == added.getLogEntryIndex()) {
        configurations.removeConfigurations(added.getLogEntryIndex());
      }
      configurations.addConfiguration(added);
    }
  }
}
