package org.apache.ratis.server.impl;

import io.rialto.files.DurableFiles;
import io.rialto.ratis.PatchContext;
import io.rialto.ratis.PatchListener;
import io.rialto.ratis.Replaces;
import io.rialto.ratis.Replaces.CallerField;
import io.rialto.ratis.StoredConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.server.storage.SnapshotManager;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;

/** Makes a follower install a snapshot as section 7 of the Raft paper says, and durably. */
final class SnapshotPatches {
  /** Runs under the server's lock, and gets this far only for the current leader's chunks. */
  private static final String INSTALL = "SnapshotInstallationHandler.checkAndInstallSnapshot";

  private SnapshotPatches() {}

  /**
   * Ratis skips a snapshot that the commit index has reached. A log that contains the snapshot's
   * last entry is committed up to there, and so keeps the acknowledged entries after it.
   */
  @Replaces(call = "getLastCommittedIndex", in = INSTALL)
  static long admitChunk(
      RaftLog log,
      InstallSnapshotRequestProto request,
      @CallerField("server") RaftServerImpl server)
      throws IOException {
    SnapshotChunkProto chunk = request.getSnapshotChunk();
    requireLatestTransfer(chunk, PatchContext.of(server));
    TermIndex last = TermIndex.valueOf(chunk.getTermIndex());
    if (log.contains(last)) {
      AppendPatches.awaitWrites(server);
      server.getState().updateCommitIndex(last.getIndex(), last.getTerm(), false);
    }
    return log.getLastCommittedIndex();
  }

  /** Ratis counts the chunks of all transfers together, so two that overlap could skip a file. */
  private static void requireLatestTransfer(SnapshotChunkProto chunk, PatchContext context)
      throws IOException {
    if (chunk.getRequestIndex() == 0) {
      context.beginSnapshotTransfer(chunk.getRequestId());
    } else if (!context.isLatestSnapshotTransfer(chunk.getRequestId())) {
      throw new IOException("another snapshot transfer has begun since " + chunk.getRequestId());
    }
  }

  @Replaces(call = "finalizeSnapshot", in = INSTALL)
  static void publish(
      SnapshotManager snapshots,
      InstallSnapshotRequestProto request,
      @CallerField("server") RaftServerImpl server)
      throws IOException {
    SnapshotChunkProto chunk = request.getSnapshotChunk();
    RaftStorageDirectory storage = server.getRaftStorage().getStorageDir();
    long index = chunk.getTermIndex().getIndex();
    PatchContext.reportingFailure(
        server.getStateMachine(),
        () -> {
          // Whatever the log has from here on conflicts with the snapshot. Ratis purges the rest.
          AppendPatches.prepareTruncation(server, index);
          AppendPatches.await(server.getRaftLog().truncate(index), server);
          syncTree(storage.getTmpDir().toPath().resolve("snapshot-" + chunk.getRequestId()));
          adoptConfiguration(request, server);
          snapshots.finalizeSnapshot(request);

          PatchListener listener = PatchContext.of(server).listener();
          listener.fileStarted();
          listener.synced(index);
        });
  }

  private static void syncTree(Path root) throws IOException {
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path path : tree.toList()) {
        DurableFiles.sync(path);
      }
    }
  }

  /** The whole log goes, and its configurations with it. */
  private static void adoptConfiguration(InstallSnapshotRequestProto request, RaftServerImpl server)
      throws IOException {
    StoredConfiguration stored = PatchContext.of(server).configuration();
    if (request.hasLastRaftConfigurationLogEntryProto()) {
      stored.received(
          request.getLastRaftConfigurationLogEntryProto(),
          request.getSnapshotChunk().getTermIndex().getIndex());
    }
    server.getState().truncate(stored.entry().map(LogEntryProto::getIndex).orElse(0L));
    server.getState().updateConfiguration(stored.entry().stream().toList());
  }

  /**
   * An install empties the log at once, but the state machine reports its previous snapshot until
   * it has loaded the new one. Meanwhile Ratis would vote as if its log ended at the previous one.
   */
  @Replaces(call = "getLatestSnapshot", in = "ServerState.getLastEntry")
  static SnapshotInfo newestSnapshot(
      ServerState state,
      @CallerField("server") RaftServerImpl server,
      @CallerField("latestInstalledSnapshot") AtomicReference<TermIndex> latestInstalled) {
    SnapshotInfo loaded = server.getStateMachine().getLatestSnapshot();
    TermIndex installed = latestInstalled.get();
    boolean isLoading =
        installed != null && (loaded == null || loaded.getIndex() < installed.getIndex());
    return isLoading ? new FileListSnapshotInfo(List.of(), installed) : loaded;
  }

  /** Ratis would adopt the configuration of every chunk, even a refused one, outside the lock. */
  @Replaces(
      call = "hasLastRaftConfigurationLogEntryProto",
      in = "SnapshotInstallationHandler.installSnapshotImpl")
  static boolean adoptsChunkConfiguration(InstallSnapshotRequestProto request) {
    return false;
  }

  /**
   * Resets the election timer without counting an operation in flight. Ratis never ends the
   * operation of an out-of-order chunk, and the follower would never stand for election again.
   */
  @Replaces(call = "updateLastRpcTime", in = INSTALL)
  static Optional<FollowerState> heardFromLeader(
      RaftServerImpl server, FollowerState.UpdateType type) {
    return server.updateLastRpcTime(FollowerState.UpdateType.INSTALL_SNAPSHOT_NOTIFICATION);
  }
}
