package io.rialto.node.raft.ratis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.node.FreePorts;
import io.rialto.node.ops.Member;
import io.rialto.node.raft.RaftSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A follower, real and with the engine's settings as they are, and two leaders, played by the test,
 * that send it entries for the same place of the log at the same time, as happens when leadership
 * changes twice in a moment.
 */
class TwoLeadersTest {
  private static final int ROUNDS = 200;
  private static final long PATIENCE_SECONDS = 60;
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));
  private static final String FOLLOWER = "n1";

  @TempDir Path directory;
  private volatile RaftServer server;

  @BeforeAll
  static void neverExitTheTest() {
    ExitUtils.disableSystemExit();
  }

  /**
   * Else the leader counts it among those that hold an entry, and may answer for one that only the
   * leader holds.
   */
  @Test
  void aFollowerAcknowledgesNoEntryThatItDoesNotHold() throws Exception {
    int port = FreePorts.next();
    try (RaftServer follower = follower(port);
        Leader one = new Leader("n2", port);
        Leader other = new Leader("n3", port)) {
      follower.start();
      int acknowledged = 0;
      for (long term = 100; term < 100 + 2 * ROUNDS; term += 2) {
        CompletableFuture<AppendEntriesReplyProto> older = one.sendEntry(term);
        CompletableFuture<AppendEntriesReplyProto> newer = other.sendEntry(term + 1);
        older.get(PATIENCE_SECONDS, SECONDS);
        if (newer.get(PATIENCE_SECONDS, SECONDS).getResult() == AppendResult.SUCCESS) {
          acknowledged++;
          assertThat(termOfFirstEntry(follower))
              .as("term of the entry that leader of term %d was told of", term + 1)
              .isEqualTo(term + 1);
        }
      }
      assertThat(acknowledged).isGreaterThan(ROUNDS / 2);
    }
  }

  /** The first leader of a new cluster is deposed before its first entry reaches a quorum. */
  @Test
  void aHeartbeatWithoutAPreviousEntryCommitsNothing() throws Exception {
    int port = FreePorts.next();
    try (RaftServer follower = follower(port);
        Leader deposed = new Leader("n2", port);
        Leader successor = new Leader("n3", port)) {
      follower.start();
      deposed.sendEntry(100).get(PATIENCE_SECONDS, SECONDS);

      successor.sendHeartbeat(101, 5).get(PATIENCE_SECONDS, SECONDS);

      assertThat(successor.sendEntry(101).get(PATIENCE_SECONDS, SECONDS).getResult())
          .isEqualTo(AppendResult.SUCCESS);
      assertThat(termOfFirstEntry(follower)).isEqualTo(101);
    }
  }

  /** The leader lost track of what this follower holds, and has purged those entries. */
  @Test
  void aSnapshotInsideAMatchingLogLosesNoEntryAndAppendsGoOn() throws Exception {
    int port = FreePorts.next();
    try (RaftServer follower = follower(port);
        Leader leader = new Leader("n2", port)) {
      follower.start();
      leader.sendEntries(100, null, 10).get(PATIENCE_SECONDS, SECONDS);

      leader.sendSnapshot(100, 5);

      assertThat(termsOfLog(follower)).hasSize(10);
      assertThat(
              leader
                  .sendEntries(100, TermIndex.valueOf(100, 9), 1)
                  .get(PATIENCE_SECONDS, SECONDS)
                  .getResult())
          .isEqualTo(AppendResult.SUCCESS);
      assertThat(termsOfLog(follower)).hasSize(11).containsOnly(100L);
    }
  }

  /** Else this node, once it leads, could replicate the deposed leader's entries as committed. */
  @Test
  void aSnapshotInsideADeposedLeadersLogLeavesNoneOfItsEntries() throws Exception {
    int port = FreePorts.next();
    try (RaftServer follower = follower(port);
        Leader deposed = new Leader("n2", port);
        Leader successor = new Leader("n3", port)) {
      follower.start();
      deposed.sendEntries(100, null, 10).get(PATIENCE_SECONDS, SECONDS);

      successor.sendSnapshot(101, 5);

      assertThat(
              successor
                  .sendEntries(101, TermIndex.valueOf(101, 5), 2)
                  .get(PATIENCE_SECONDS, SECONDS)
                  .getResult())
          .isEqualTo(AppendResult.SUCCESS);
      assertThat(termsOfLog(follower)).containsExactly(101L, 101L);
    }
  }

  private static List<Long> termsOfLog(RaftServer server) throws IOException {
    RaftLog log = server.getDivision(GROUP).getRaftLog();
    return LongStream.range(log.getStartIndex(), log.getNextIndex())
        .mapToObj(index -> log.getTermIndex(index).getTerm())
        .toList();
  }

  /** Holds nothing, but can be sent a snapshot. */
  private static final class EmptyMachine extends BaseStateMachine {
    private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
        throws IOException {
      super.initialize(server, group, storage);
      getLifeCycle().startAndTransition(() -> snapshots.init(storage));
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
      return snapshots;
    }

    @Override
    public void pause() {
      getLifeCycle().transition(LifeCycle.State.PAUSING);
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() {
      getLifeCycle()
          .startAndTransition(
              () -> setLastAppliedTermIndex(snapshots.loadLatestSnapshot().getTermIndex()));
    }
  }

  private RaftServer follower(int port) throws IOException {
    Member self =
        new Member(
            FOLLOWER,
            new Member.Address("127.0.0.1", port),
            // Nobody listens there, nor where the others should be.
            new Member.Address("127.0.0.1", 1));
    Parameters parameters = new Parameters();
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters,
        new EntriesInTurn(
            new SnapshotGuard(
                new CommitIndexGuard((builder, types) -> builder),
                () -> server.getDivision(GROUP))));
    server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(FOLLOWER))
            .setGroup(RaftGroup.valueOf(GROUP, peer(FOLLOWER, port), peer("n2", 2), peer("n3", 3)))
            .setStateMachine(new EmptyMachine())
            .setProperties(RaftSettings.standard().properties(directory, self))
            .setParameters(parameters)
            .setOption(RaftStorage.StartupOption.FORMAT)
            .build();
    return server;
  }

  private static RaftPeer peer(String id, int port) {
    return RaftPeer.newBuilder().setId(id).setAddress("127.0.0.1:" + port).build();
  }

  private static long termOfFirstEntry(RaftServer server) throws IOException {
    return server
        .getDivision(GROUP)
        .getRaftLog()
        .getTermIndex(RaftLog.LEAST_VALID_LOG_INDEX)
        .getTerm();
  }

  /** Speaks to the follower as a leader does, over a connection of its own. */
  private static final class Leader
      implements AutoCloseable, StreamObserver<AppendEntriesReplyProto> {
    private final String id;
    private final ManagedChannel channel;
    private final StreamObserver<AppendEntriesRequestProto> stream;
    private final Map<Long, CompletableFuture<AppendEntriesReplyProto>> awaited =
        new ConcurrentHashMap<>();

    Leader(String id, int port) {
      this.id = id;
      channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
      stream =
          RaftServerProtocolServiceGrpc.newStub(channel).withWaitForReady().appendEntries(this);
    }

    /** Sends the first entry of the log, as of this term. */
    CompletableFuture<AppendEntriesReplyProto> sendEntry(long term) {
      return sendEntries(term, null, 1);
    }

    CompletableFuture<AppendEntriesReplyProto> sendEntries(
        long term, TermIndex previous, int count) {
      var request =
          AppendEntriesRequestProto.newBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX);
      long first = RaftLog.LEAST_VALID_LOG_INDEX;
      if (previous != null) {
        request.setPreviousLog(previous.toProto());
        first = previous.getIndex() + 1;
      }
      for (long index = first; index < first + count; index++) {
        request.addEntries(
            LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(
                    StateMachineLogEntryProto.newBuilder()
                        .setClientId(ClientId.randomId().toByteString())
                        .setLogData(ByteString.copyFromUtf8(id))));
      }
      return send(term, request);
    }

    /** Returns when the follower has answered. */
    void sendSnapshot(long term, long index) throws Exception {
      var file =
          FileChunkProto.newBuilder()
              .setFilename("sm/" + SimpleStateMachineStorage.getSnapshotFileName(term, index))
              .setFileDigest(ByteString.copyFrom(MessageDigest.getInstance("MD5").digest()))
              .setDone(true);
      var call =
          RaftServerProtocolServiceGrpc.newBlockingV2Stub(channel)
              .withWaitForReady()
              .installSnapshot();
      call.write(
          InstallSnapshotRequestProto.newBuilder()
              .setServerRequest(header(term))
              .setLeaderTerm(term)
              .setSnapshotChunk(
                  InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder()
                      .setRequestId("snapshot")
                      .setTermIndex(TermIndex.valueOf(term, index).toProto())
                      .addFileChunks(file)
                      .setDone(true))
              .build());
      call.halfClose();
      assertThat(call.read(PATIENCE_SECONDS, SECONDS).getResult())
          .isIn(InstallSnapshotResult.SUCCESS, InstallSnapshotResult.ALREADY_INSTALLED);
    }

    private RaftRpcRequestProto.Builder header(long term) {
      return RaftRpcRequestProto.newBuilder()
          .setRequestorId(RaftPeerId.valueOf(id).toByteString())
          .setReplyId(RaftPeerId.valueOf(FOLLOWER).toByteString())
          .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(GROUP.toByteString()))
          .setCallId(term);
    }

    /** As Ratis sends it while entries are in flight, or to a follower with an empty log. */
    CompletableFuture<AppendEntriesReplyProto> sendHeartbeat(long term, long commitIndex) {
      return send(term, AppendEntriesRequestProto.newBuilder().setLeaderCommit(commitIndex));
    }

    private CompletableFuture<AppendEntriesReplyProto> send(
        long term, AppendEntriesRequestProto.Builder request) {
      CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
      awaited.put(term, reply);
      stream.onNext(request.setServerRequest(header(term)).setLeaderTerm(term).build());
      return reply;
    }

    @Override
    public void onNext(AppendEntriesReplyProto reply) {
      awaited.remove(reply.getServerReply().getCallId()).complete(reply);
    }

    @Override
    public void onError(Throwable failure) {
      awaited.values().forEach(reply -> reply.completeExceptionally(failure));
    }

    @Override
    public void onCompleted() {}

    @Override
    public void close() {
      channel.shutdownNow();
    }
  }
}
