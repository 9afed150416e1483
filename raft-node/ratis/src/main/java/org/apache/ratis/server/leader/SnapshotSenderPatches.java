package org.apache.ratis.server.leader;

import io.rialto.ratis.PatchContext;
import io.rialto.ratis.Replaces;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;

/** Sends a committed configuration with a snapshot. Ratis sends its latest, which may be undone. */
final class SnapshotSenderPatches {
  private SnapshotSenderPatches() {}

  @Replaces(
      call = "setLastRaftConfigurationLogEntryProto",
      in = "LeaderProtoUtils.toInstallSnapshotRequestProtoBuilder")
  static InstallSnapshotRequestProto.Builder withStoredConfiguration(
      InstallSnapshotRequestProto.Builder request,
      LogEntryProto latest,
      RaftServer.Division server) {
    PatchContext.of(server)
        .configuration()
        .entry()
        .ifPresent(request::setLastRaftConfigurationLogEntryProto);
    return request;
  }
}
