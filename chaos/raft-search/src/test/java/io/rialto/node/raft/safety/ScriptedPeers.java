package io.rialto.node.raft.safety;

import io.rialto.node.machine.trading.MachineLimits;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.raft.InProcessCluster;
import io.rialto.node.raft.apply.MachineState;
import io.rialto.node.store.LiveDirectory;
import io.rialto.node.store.SnapshotDirectory;
import io.rialto.node.store.StoreOptions;
import io.rialto.node.trading.HostedTrading;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceStub;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/**
 * One real node, n1, and peers that a test plays over gRPC. Each request gets a stream of its own,
 * and its future says whether the node answered with success. The peers leave n1's own vote
 * requests unanswered until the test grants them.
 */
final class ScriptedPeers implements AutoCloseable {
  static final Duration NO_ELECTIONS = Duration.ofMinutes(10);

  private static Map<String, ByteString> checkpoint;

  final Testbed testbed;
  final Trace trace;
  final TestNode node;
  private final List<Member> members = new ArrayList<>(List.of(InProcessCluster.member("n1")));
  private final Queue<Runnable> grants = new ConcurrentLinkedQueue<>();
  private final Server peers;
  private final AtomicInteger acknowledgements = new AtomicInteger();
  private volatile UnaryOperator<String> signer;
  private volatile Lag lag;
  private int configuredVoters = 3;
  private ManagedChannel channel;

  /** Where the peers' logs end, and the first request that would add to one. */
  private record Lag(long lastIndex, CompletableFuture<Message> firstRequest) {}

  ScriptedPeers(Testbed testbed, Duration electionTimeout) throws IOException {
    this.testbed = testbed;
    trace = testbed.trace;
    makeCheckpoint(testbed.directory);
    Member shared = InProcessCluster.member("n2");
    peers =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(shared.raft().host(), shared.raft().port()))
            .addService(new Voters())
            .build()
            .start();
    Stream.of("n2", "n3", "n4", "n5")
        .forEach(id -> members.add(new Member(id, shared.raft(), shared.service())));
    node =
        new TestNode(
            testbed,
            () -> new Membership(TestNode.CLUSTER, "n1", members.subList(0, configuredVoters)),
            electionTimeout);
    start();
  }

  /** Scripted entries are clock ticks, so an empty state serves as the snapshot at any index. */
  private static synchronized void makeCheckpoint(Path directory) throws IOException {
    if (checkpoint == null) {
      checkpoint = new TreeMap<>();
      try (MachineState state =
          MachineState.open(
              new LiveDirectory(directory.resolve("live")),
              null,
              StoreOptions.standard(),
              new HostedTrading(MachineLimits.standard()),
              failure -> {})) {
        for (Path file :
            state.snapshot(new SnapshotDirectory(directory.resolve("sm")), 0, 0).files()) {
          checkpoint.put(
              file.getFileName().toString(), ByteString.copyFrom(Files.readAllBytes(file)));
        }
      }
    }
  }

  void start() {
    if (channel != null) {
      channel.shutdownNow();
    }
    node.start();
    channel =
        NettyChannelBuilder.forAddress(node.member.raft().host(), node.member.raft().port())
            .usePlaintext()
            .build();
  }

  /** Starts n1 as if {@code --members} named this many voters. */
  void startWith(int voters) {
    configuredVoters = voters;
    start();
  }

  ScriptedLeader firstLeader() {
    return new ScriptedLeader(1, List.of(), members, checkpoint);
  }

  CompletableFuture<Boolean> send(AppendEntriesRequestProto append) {
    return stream(stub()::appendEntries, List.of(append));
  }

  CompletableFuture<Boolean> send(List<InstallSnapshotRequestProto> chunks) {
    return stream(stub()::installSnapshot, chunks);
  }

  CompletableFuture<Boolean> send(StartLeaderElectionRequestProto transfer) {
    Replies<StartLeaderElectionReplyProto> reply = new Replies<>(1);
    stub().startLeaderElection(transfer, reply);
    return reply.success;
  }

  CompletableFuture<Boolean> send(RequestVoteRequestProto vote) {
    Replies<RequestVoteReplyProto> reply = new Replies<>(1);
    stub().requestVote(vote, reply);
    return reply.success;
  }

  static RequestVoteRequestProto voteRequest(String candidate, long term, TermIndex last) {
    return RequestVoteRequestProto.newBuilder()
        .setServerRequest(ScriptedLeader.header(candidate))
        .setCandidateTerm(term)
        .setCandidateLastEntry(last.toProto())
        .build();
  }

  CompletableFuture<Boolean> requestVote(String candidate, long term, TermIndex last) {
    return send(voteRequest(candidate, term, last));
  }

  /** Whether n1 answers a pre-vote request with the order to shut down. */
  boolean tellsToStop(String candidate, TermIndex last) {
    return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
        .requestVote(voteRequest(candidate, 1, last).toBuilder().setPreVote(true).build())
        .getShouldShutdown();
  }

  /** From now on the peers acknowledge the entries of n1, under the id that this gives them. */
  void acknowledgeAs(UnaryOperator<String> id) {
    signer = id;
  }

  /**
   * From now on the peers' logs end at this index. Returns the first entries that n1 sends to
   * follow it, or its first snapshot chunk. The peers leave both unanswered.
   */
  CompletableFuture<Message> lagAt(long lastIndex) {
    lag = new Lag(lastIndex, new CompletableFuture<>());
    return lag.firstRequest();
  }

  /** Of entries. */
  int acknowledgements() {
    return acknowledgements.get();
  }

  boolean succeeds(CompletableFuture<Boolean> reply) {
    trace.await("n1 answers", reply::isDone);
    return reply.join();
  }

  /** Sends what the node's disk lacks, and one more entry, which the node must apply. */
  void bringUpToDate(ScriptedLeader leader) {
    leader.writeUpTo(leader.lastIndex() + 1).commitIndex = leader.lastIndex();
    trace.await(
        "6: n1 accepts the next entry",
        () -> succeeds(send(leader.append(firstMissing(leader), leader.lastIndex()))));
    trace.await(
        "6: n1 applies it", () -> node.raft().monitor().appliedIndex() == leader.lastIndex());
    node.checkConfiguration();
  }

  int firstMissing(ScriptedLeader leader) {
    DurableState durable = node.durable();
    return (int) leader.log.stream().map(TermIndex::valueOf).takeWhile(durable::holds).count();
  }

  /** Waits until n1 has asked both other voters, for a vote or a pre-vote. */
  void awaitVoteRequests() {
    trace.await("n1 asks for votes", () -> grants.size() >= 2);
  }

  void grantVotes() {
    for (int asked = grants.size(); asked > 0; asked--) {
      grants.remove().run();
    }
  }

  private RaftServerProtocolServiceStub stub() {
    return RaftServerProtocolServiceGrpc.newStub(channel);
  }

  private static <Q, R> CompletableFuture<Boolean> stream(
      Function<StreamObserver<R>, StreamObserver<Q>> method, List<Q> requests) {
    Replies<R> replies = new Replies<>(requests.size());
    StreamObserver<Q> stream = method.apply(replies);
    requests.forEach(stream::onNext);
    return replies.success.whenComplete((success, failure) -> stream.onCompleted());
  }

  private static final class Replies<R> implements StreamObserver<R> {
    final CompletableFuture<Boolean> success = new CompletableFuture<>();
    private int missing;

    Replies(int count) {
      missing = count;
    }

    @Override
    public void onNext(R reply) {
      if (--missing == 0) {
        success.complete(Messages.isSuccess(reply));
      }
    }

    @Override
    public void onError(Throwable failure) {
      success.complete(false);
    }

    @Override
    public void onCompleted() {
      success.complete(false);
    }
  }

  private final class Voters extends RaftServerProtocolServiceImplBase {
    @Override
    public StreamObserver<AppendEntriesRequestProto> appendEntries(
        StreamObserver<AppendEntriesReplyProto> replies) {
      if (lag != null) {
        return requests(append -> answerLagging(append, replies), replies);
      }
      return signer == null
          ? super.appendEntries(replies)
          : requests(append -> replies.onNext(acknowledgement(append)), replies);
    }

    @Override
    public StreamObserver<InstallSnapshotRequestProto> installSnapshot(
        StreamObserver<InstallSnapshotReplyProto> replies) {
      return lag == null
          ? super.installSnapshot(replies)
          : requests(lag.firstRequest()::complete, replies);
    }

    private static <Q> StreamObserver<Q> requests(Consumer<Q> handler, StreamObserver<?> replies) {
      return new StreamObserver<>() {
        @Override
        public void onNext(Q request) {
          handler.accept(request);
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {
          replies.onCompleted();
        }
      };
    }

    private void answerLagging(
        AppendEntriesRequestProto append, StreamObserver<AppendEntriesReplyProto> replies) {
      if (append.getPreviousLog().getIndex() > lag.lastIndex()) {
        AppendEntriesReplyProto.Builder refusal =
            AppendEntriesReplyProto.newBuilder()
                .setTerm(append.getLeaderTerm())
                .setIsHearbeat(append.getEntriesCount() == 0)
                .setResult(AppendEntriesReplyProto.AppendResult.INCONSISTENCY)
                .setNextIndex(lag.lastIndex() + 1);
        refusal
            .getServerReplyBuilder()
            .setCallId(append.getServerRequest().getCallId())
            .setReplyId(append.getServerRequest().getReplyId());
        replies.onNext(refusal.build());
      } else if (append.getEntriesCount() > 0) {
        lag.firstRequest().complete(append);
      }
    }

    private AppendEntriesReplyProto acknowledgement(AppendEntriesRequestProto append) {
      boolean isHeartbeat = append.getEntriesCount() == 0;
      long last =
          isHeartbeat ? append.getPreviousLog().getIndex() : Messages.lastEntry(append).getIndex();
      AppendEntriesReplyProto.Builder reply =
          AppendEntriesReplyProto.newBuilder()
              .setTerm(append.getLeaderTerm())
              .setIsHearbeat(isHeartbeat)
              .setMatchIndex(isHeartbeat ? -1 : last)
              .setNextIndex(last + 1);
      String addressee = append.getServerRequest().getReplyId().toStringUtf8();
      reply
          .getServerReplyBuilder()
          .setSuccess(true)
          .setCallId(append.getServerRequest().getCallId())
          .setReplyId(ByteString.copyFromUtf8(isHeartbeat ? addressee : signer.apply(addressee)));
      acknowledgements.addAndGet(isHeartbeat ? 0 : 1);
      return reply.build();
    }

    @Override
    public void requestVote(
        RequestVoteRequestProto request, StreamObserver<RequestVoteReplyProto> replies) {
      if (!Messages.sender(request).equals(node.id)) {
        replies.onError(Status.UNAVAILABLE.asException());
        return;
      }
      RequestVoteReplyProto.Builder grant =
          RequestVoteReplyProto.newBuilder().setTerm(request.getCandidateTerm());
      grant
          .getServerReplyBuilder()
          .setSuccess(true)
          .setReplyId(request.getServerRequest().getReplyId());
      // A candidate's request shows that it has voted for itself.
      testbed.invariants.reply(node.id, request, grant.build());
      grants.add(
          () -> {
            replies.onNext(grant.build());
            replies.onCompleted();
          });
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
    peers.shutdownNow();
  }
}
