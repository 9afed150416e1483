package io.rialto.node.raft.snapshot;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.rialto.node.FreePorts;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.model.SampleLog;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.raft.ratis.RaftSettings;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.SnapshotDirectory.StoredSnapshot;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import io.rialto.proto.log.LogEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ExitUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A follower, real, and a leader, played by the test, that sends it a snapshot while it runs, as to
 * one that was cut off for long.
 */
class SnapshotAfterInstallTest {
  private static final long PATIENCE_SECONDS = 60;
  private static final long TERM = 5;
  private static final String FOLLOWER = "n1";

  private final Collection<String> halts = new ConcurrentLinkedQueue<>();
  @TempDir Path directory;

  @BeforeAll
  static void neverExitTheTest() {
    ExitUtils.disableSystemExit();
  }

  /** The state says of itself only which entry of ours was the last. */
  @Test
  void theFirstOneIsNotBehindTheInstalledOneThoughBothEndWithTheEnginesOwnEntries()
      throws Exception {
    int port = FreePorts.next();
    try (RaftNode follower = started(port);
        Leader leader = new Leader(port, follower.monitor().status().groupId())) {
      leader.append(TermIndex.INITIAL_VALUE, trading(0), trading(1));
      await()
          .atMost(Duration.ofSeconds(PATIENCE_SECONDS))
          .until(() -> follower.machine().withMachine(Chassis::applied).index() == 1);

      StoredSnapshot sent = snapshotWithAnEntryOfTheEngineLast();
      leader.install(sent);
      leader.append(TermIndex.valueOf(TERM, sent.index()), ofTheEngine(sent.index() + 1));

      long taken =
          await()
              .atMost(Duration.ofSeconds(PATIENCE_SECONDS))
              .until(
                  () -> follower.storage().takeSnapshot().get(PATIENCE_SECONDS, SECONDS),
                  index -> index != sent.index());
      assertThat(taken).isEqualTo(sent.index() + 1);
      assertThat(halts).isEmpty();
    }
  }

  private RaftNode started(int port) throws IOException {
    Member.Address nobody = new Member.Address("127.0.0.1", 1);
    RaftNode follower =
        new RaftNode(
            directory.resolve(FOLLOWER),
            new Membership(
                "test",
                FOLLOWER,
                List.of(
                    new Member(FOLLOWER, new Member.Address("127.0.0.1", port), nobody),
                    new Member("n2", new Member.Address("127.0.0.1", 2), nobody),
                    new Member("n3", new Member.Address("127.0.0.1", 3), nobody))),
            RaftSettings.standard(),
            StoreOptions.standard(),
            new HostedTrading(MachineLimits.standard()),
            (code, reason, cause) -> halts.add(code + " " + reason + " " + cause),
            UnaryOperator.identity());
    follower.start();
    return follower;
  }

  private StoredSnapshot snapshotWithAnEntryOfTheEngineLast() throws IOException {
    try (MachineState state =
        MachineState.open(
            new LiveDirectory(directory.resolve("live")),
            null,
            StoreOptions.standard(),
            new HostedTrading(MachineLimits.standard()),
            failure -> {})) {
      SampleLog.of(7, 20).entries().forEach(entry -> state.apply(entry, false));
      return state.snapshot(
          new SnapshotDirectory(directory.resolve("sm")), TERM, state.applied().index() + 1);
    }
  }

  private static LogEntryProto trading(long index) {
    LogEntry tick = LogEntry.newBuilder().setFormatVersion(1).setServer("n2").build();
    return LogEntryProto.newBuilder()
        .setTerm(TERM)
        .setIndex(index)
        .setStateMachineLogEntry(
            StateMachineLogEntryProto.newBuilder()
                .setClientId(ClientId.randomId().toByteString())
                .setLogData(ByteString.copyFrom(tick.toByteArray())))
        .build();
  }

  private static LogEntryProto ofTheEngine(long index) {
    return LogEntryProto.newBuilder()
        .setTerm(TERM)
        .setIndex(index)
        .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(index - 1))
        .build();
  }

  /** Speaks to the follower as a leader does. */
  private static final class Leader implements AutoCloseable {
    private final RaftRpcRequestProto.Builder request;
    private final ManagedChannel channel;
    private final Replies<AppendEntriesReplyProto> appended = new Replies<>();
    private final Replies<InstallSnapshotReplyProto> installed = new Replies<>();
    private final StreamObserver<AppendEntriesRequestProto> appends;
    private final StreamObserver<InstallSnapshotRequestProto> installs;
    private long calls;

    Leader(int port, String group) {
      UUID id = UUID.fromString(group);
      request =
          RaftRpcRequestProto.newBuilder()
              .setRequestorId(RaftPeerId.valueOf("n2").toByteString())
              .setReplyId(RaftPeerId.valueOf(FOLLOWER).toByteString())
              .setRaftGroupId(
                  RaftGroupIdProto.newBuilder().setId(RaftGroupId.valueOf(id).toByteString()));
      channel = NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
      RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub follower =
          RaftServerProtocolServiceGrpc.newStub(channel).withWaitForReady();
      appends = follower.appendEntries(appended);
      installs = follower.installSnapshot(installed);
    }

    /** Sends entries, all of which are committed. */
    void append(TermIndex previous, LogEntryProto... entries) throws Exception {
      AppendEntriesRequestProto.Builder append =
          AppendEntriesRequestProto.newBuilder()
              .setServerRequest(request.setCallId(++calls))
              .setLeaderTerm(TERM)
              .addAllEntries(List.of(entries))
              .setLeaderCommit(entries[entries.length - 1].getIndex());
      if (previous.getIndex() >= 0) {
        append.setPreviousLog(previous.toProto());
      }
      appends.onNext(append.build());
      assertThat(appended.next().getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    /** Sends a snapshot, each file in one piece. */
    void install(StoredSnapshot snapshot) throws Exception {
      List<Path> files = snapshot.files();
      for (int i = 0; i < files.size(); i++) {
        byte[] content = Files.readAllBytes(files.get(i));
        Path name = snapshot.directory().getParent().getParent().relativize(files.get(i));
        installs.onNext(
            InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(request.setCallId(++calls))
                .setLeaderTerm(TERM)
                .setSnapshotChunk(
                    SnapshotChunkProto.newBuilder()
                        .setRequestId("sent")
                        .setRequestIndex(i)
                        .setTermIndex(TermIndex.valueOf(TERM, snapshot.index()).toProto())
                        .addFileChunks(
                            FileChunkProto.newBuilder()
                                .setFilename(name.toString())
                                .setTotalSize(content.length)
                                .setFileDigest(
                                    ByteString.copyFrom(
                                        MessageDigest.getInstance("MD5").digest(content)))
                                .setData(ByteString.copyFrom(content))
                                .setDone(true))
                        .setDone(i == files.size() - 1))
                .build());
        assertThat(installed.next().getResult()).isEqualTo(InstallSnapshotResult.SUCCESS);
      }
    }

    @Override
    public void close() {
      channel.shutdownNow();
    }
  }

  private static final class Replies<M> implements StreamObserver<M> {
    private final BlockingQueue<M> replies = new LinkedBlockingQueue<>();

    M next() throws InterruptedException {
      M reply = replies.poll(PATIENCE_SECONDS, SECONDS);
      assertThat(reply).as("a reply").isNotNull();
      return reply;
    }

    @Override
    public void onNext(M reply) {
      replies.add(reply);
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }
}
