package io.rialto.node.ingress.forwarding;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.TestNode.quote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.rialto.node.cluster.peers.PeerLimits;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.node.raft.RaftLimits;
import io.rialto.node.transport.TransportLimits;
import io.rialto.proto.access.AccessEvent;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.CloseRequest;
import io.rialto.proto.access.ListUsersRequest;
import io.rialto.proto.access.LogInRequest;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.ReadLogRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.SetPasswordRequest;
import io.rialto.proto.access.UserEntry;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.OpenSessionRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResolveRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SessionCommand;
import io.rialto.proto.trading.SummariesRequest;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A follower takes any call and passes it on. Each node here has a machine of its own. */
@Tag("full")
class ForwardingTest {
  private final Map<String, String> endpoints = new ConcurrentHashMap<>();
  private final List<ManagedChannel> callers = new ArrayList<>();
  private TestNode leader;
  private TestNode follower;

  @BeforeEach
  void start() {
    leader = new TestNode("n1", endpoints);
    follower = new TestNode("n2", endpoints);
    follower.machine.elect("n1", false);
    // Sent back while the leader does not know the time yet, as on a busy machine.
    await()
        .atMost(PATIENCE)
        .until(() -> leader.execute(add("alice", 100_00)).getCode() == ResultCode.OK);
  }

  @AfterEach
  void stop() {
    callers.forEach(ManagedChannel::shutdownNow);
    follower.close();
    leader.close();
    assertThat(leader.halts).isEmpty();
    assertThat(follower.halts).isEmpty();
  }

  @Test
  void aCommandIsPassedOnAndTheHeadersSaySo() {
    AtomicReference<Metadata> headers = new AtomicReference<>();
    AtomicReference<Metadata> trailers = new AtomicReference<>();
    Reply reply =
        TradingGrpc.newBlockingStub(
                ClientInterceptors.intercept(
                    follower.channel,
                    MetadataUtils.newCaptureMetadataInterceptor(headers, trailers)))
            .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS)
            .execute(ExecuteRequest.newBuilder().setCommand(quote("alice", "ABC")).build());

    assertThat(reply.getCode()).isEqualTo(ResultCode.OK);
    assertThat(headers.get().get(Forwarding.FORWARDED_BY)).isEqualTo("n2");
    assertThat(headers.get().get(Forwarding.LEADER)).isEqualTo(leader.endpoint);
    assertThat(follower.proxy.requests()).isEmpty();
  }

  @Test
  void aBatchedCommandAndReadArePassedOnAndNameTheLeader() throws Exception {
    CallBatch.Builder batch = CallBatch.newBuilder();
    batch
        .addCallsBuilder()
        .setMethod(TradingGrpc.getExecuteMethod().getFullMethodName())
        .setRequest(ExecuteRequest.newBuilder().setCommand(add("bob", 7)).build().toByteString());
    batch
        .addCallsBuilder()
        .setMethod(TradingGrpc.getSummaryMethod().getFullMethodName())
        .setRequest(SummaryRequest.newBuilder().setUser("alice").build().toByteString());
    BatchedResult[] results = new BatchedResult[2];

    BatchesGrpc.newBlockingStub(follower.channel)
        .withDeadlineAfter(PATIENCE)
        .run(batch.build())
        .forEachRemaining(result -> results[result.getPosition()] = result);

    assertThat(results).extracting(BatchedResult::getLeader).containsOnly(leader.endpoint);
    assertThat(Reply.parseFrom(results[0].getReply()).getAmountCents()).isEqualTo(7);
    assertThat(SummaryReply.parseFrom(results[1].getReply()).getSummary().getCashCents())
        .isEqualTo(100_00);
  }

  @Test
  void aUserWhomTheFollowerHasNotAppliedYetIsListedAndInTheAccessLog() {
    AccessGrpc.AccessBlockingStub access =
        AccessGrpc.newBlockingStub(follower.calls().getChannel());
    PutUserRequest put =
        PutUserRequest.newBuilder().setUser("bob").setIsNew(true).setRole(Role.TRADER).build();
    assertThat(access.putUser(put).getCode()).isEqualTo(ResultCode.OK);

    assertThat(access.listUsers(ListUsersRequest.getDefaultInstance()))
        .toIterable()
        .extracting(UserEntry::getUser)
        .contains("bob");
    assertThat(access.readLog(ReadLogRequest.getDefaultInstance()))
        .toIterable()
        .extracting(AccessEvent::getUser)
        .contains("bob");
  }

  @Test
  void aNodeThatKnowsNoLeaderJudgesNoPasswordAndNoCode() {
    CloseRequest close =
        CloseRequest.newBuilder().setUser("root").setPassword("nobody guesses this").build();
    assertThat(AccessGrpc.newBlockingStub(leader.channel).close(close).getCode())
        .isEqualTo(ResultCode.OK);
    follower.machine.elect(null, false);
    AccessGrpc.AccessBlockingStub behind = AccessGrpc.newBlockingStub(follower.channel);

    LogInRequest logIn =
        LogInRequest.newBuilder().setUser("root").setPassword(close.getPassword()).build();
    assertThat(behind.logIn(logIn).getCode()).isEqualTo(ResultCode.NOT_LEADER);
    SetPasswordRequest set =
        SetPasswordRequest.newBuilder()
            .setUser("root")
            .setCode("a code")
            .setNewPassword("nor this one either")
            .build();
    assertThat(behind.setPassword(set).getCode()).isEqualTo(ResultCode.NOT_LEADER);
    assertThat(follower.ingress.access().logIns().refused()).isZero();
  }

  @Test
  void sessionsStreamsAndResolveArePassedOn() {
    TestStream stream = follower.openStream();
    List<SessionCommand> commands = new ArrayList<>();
    for (int i = 1; i <= 200; i++) {
      commands.add(stream.command(i, i - 1, add("alice", 1_00)));
    }
    stream.send(commands.toArray(SessionCommand[]::new));
    stream.send(201, 200, quote("alice", "ABC"));
    assertThat(stream.reply(201).getCode()).isEqualTo(ResultCode.OK);
    assertThat(
            follower
                .calls()
                .resolve(
                    ResolveRequest.newBuilder().setSession(stream.session).setSequence(200).build())
                .getReply()
                .getCode())
        .isEqualTo(ResultCode.OK);
    stream.end();
    assertThat(stream.ended().isOk()).isTrue();
  }

  @Test
  void strictReadsArePassedOnAndOthersStayHere() {
    assertThat(summary(Consistency.STRICT).getSummary().getCashCents()).isEqualTo(100_00);
    assertThat(summary(Consistency.STALE).getCode()).isEqualTo(ResultCode.UNKNOWN_USER);
    assertThat(summary(Consistency.SESSION).getCode()).isEqualTo(ResultCode.UNKNOWN_USER);
    assertThat(summaries(Consistency.STRICT)).hasSize(1);
    assertThat(summaries(Consistency.STRICT).get(0).getSummary().getUser()).isEqualTo("alice");
    assertThat(summaries(Consistency.STALE).get(0).hasSummary()).isFalse();
  }

  @Test
  void aReadForWhatThisNodeHasNotReceivedIsPassedOnToTheLeaderWhoKnowsWhetherThereIsSuchAnEntry() {
    long seen = summary(Consistency.STRICT).getLogIndex();
    SummaryRequest.Builder read =
        SummaryRequest.newBuilder().setUser("alice").setConsistency(Consistency.SESSION);

    SummaryReply here = follower.calls().summary(read.setMinLogIndex(seen).build());
    SummaryReply nowhere = follower.calls().summary(read.setMinLogIndex(1_000_000).build());

    assertThat(here.getSummary().getCashCents()).isEqualTo(100_00);
    assertThat(nowhere.getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    assertThat(nowhere.getMessage()).contains("1000000 is not in this log");
  }

  private SummaryReply summary(Consistency consistency) {
    return follower
        .calls()
        .summary(SummaryRequest.newBuilder().setUser("alice").setConsistency(consistency).build());
  }

  private List<SummaryReply> summaries(Consistency consistency) {
    List<SummaryReply> replies = new ArrayList<>();
    follower
        .calls()
        .summaries(SummariesRequest.newBuilder().setConsistency(consistency).build())
        .forEachRemaining(replies::add);
    return replies;
  }

  @Test
  void dumpsStayHere() {
    StringBuilder xml = new StringBuilder();
    follower
        .calls()
        .dumpLog(DumpLogRequest.getDefaultInstance())
        .forEachRemaining(chunk -> xml.append(chunk.getXml().toStringUtf8()));
    assertThat(xml).doesNotContain("alice");
  }

  @Test
  void aCallIsNotPassedOnTwice() {
    leader.machine.elect("n2", false);

    Reply reply = follower.execute(add("alice", 1_00));

    assertThat(reply.getCode()).isEqualTo(ResultCode.NOT_LEADER);
    assertThat(reply.getLeader().getNodeId()).isEqualTo("n2");
  }

  @Test
  void aStreamEndsWhenAnotherNodeLeads() {
    TestStream stream = follower.openStream();
    stream.send(1, 0, add("alice", 1_00));
    assertThat(stream.reply(1).getCode()).isEqualTo(ResultCode.OK);

    follower.machine.elect("n2", true);

    assertThat(stream.ended().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(stream.ended().getDescription()).contains("n2");
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(follower.execute(add("bob", 1_00)).getCode()).isEqualTo(ResultCode.OK));
  }

  @Test
  void aStreamWithoutALeaderLivesAndAnswersEachCommand() {
    TestStream stream = follower.openStream();
    follower.machine.elect(null, false);
    TestStream local = new TestStream(follower.channel, stream.session);
    local.send(1, 0, add("alice", 1_00));
    assertThat(local.reply(1).getCode()).isEqualTo(ResultCode.NOT_LEADER);
    assertThat(local.reply(1).getRetryAfterMillis()).isEqualTo(100);
    follower.machine.elect("n1", false);
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              int before = local.replies(2).size();
              local.send(2, 0, add("alice", 1_00));
              assertThat(local.reply(2, before + 1).getLeader().getEndpoint())
                  .isEqualTo(leader.endpoint);
            });
    assertThat(local.lives()).isTrue();
  }

  @Test
  void withTheLeaderGoneTheOutcomeIsUnknownAndReadsComeAgain() {
    endpoints.put("n9", "127.0.0.1:1");
    follower.machine.elect("n9", false);
    assertThat(follower.execute(add("alice", 1_00)).getCode())
        .isEqualTo(ResultCode.UNKNOWN_OUTCOME);
    assertThat(follower.calls().openSession(OpenSessionRequest.getDefaultInstance()).getCode())
        .isEqualTo(ResultCode.UNKNOWN_OUTCOME);
    assertThat(summary(Consistency.STRICT).getCode()).isEqualTo(ResultCode.UNAVAILABLE);
    TestStream stream = new TestStream(follower.channel, 1);
    stream.send(1, 0, add("alice", 1_00));
    assertThat(stream.ended().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
  }

  @Test
  void idleStreamsThroughAFollowerKeepNeitherCommandsNorHashReportsWaiting() {
    long later = System.currentTimeMillis() + 2 * RaftLimits.HASH_REPORT_MILLIS;
    holdOnFollower(later, later + 2 * RaftLimits.HASH_REPORT_MILLIS);
    openIdleStreams(TransportLimits.CALLS_PER_CONNECTION_MAX);

    assertThat(follower.execute(add("bob", 1_00)).getCode()).isEqualTo(ResultCode.OK);
    follower.machine.release();
    await()
        .atMost(PATIENCE)
        .until(
            () ->
                leader.machine.log().stream()
                    .flatMap(entry -> entry.getHashReportsList().stream())
                    .anyMatch(report -> report.getNodeId().equals("n2")));
  }

  /** Entries with these times, which it has and does not apply yet. */
  private void holdOnFollower(long... stampsMillis) {
    follower.machine.elect("n2", true);
    follower.machine.hold();
    LogEntry logged = leader.machine.log().get(0).toBuilder().clearOperations().build();
    for (long stampMillis : stampsMillis) {
      follower.machine.submit(logged.toBuilder().setStampMillis(stampMillis).build());
    }
    follower.machine.elect("n1", false);
  }

  @Test
  void callsBeyondTheBoundAreRefusedAtOnceAndTakenAgainLater() throws Exception {
    List<TestStream> streams = openIdleStreams(PeerLimits.FORWARDED_STREAMS_MAX);
    TestStream refused = new TestStream(follower.channel, 1);
    assertThat(refused.ended().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    assertThat(refused.ended().getDescription()).contains("OVERLOADED");

    leader.machine.hold();
    int places = PeerLimits.FORWARDED_CALLS_MAX - PeerLimits.FORWARDED_STREAMS_MAX;
    List<ListenableFuture<Reply>> replies = new ArrayList<>();
    replies.addAll(executeOnOneConnection(places / 2));
    replies.addAll(executeOnOneConnection(places / 2 + 1));
    await().atMost(PATIENCE).until(() -> replies.stream().anyMatch(Future::isDone));
    assertThat(follower.execute(add("eve", 1_00)).getCode()).isEqualTo(ResultCode.OVERLOADED);
    assertThat(summary(Consistency.STRICT).getCode()).isEqualTo(ResultCode.OVERLOADED);

    leader.machine.release();
    List<ResultCode> codes =
        Futures.allAsList(replies).get(PATIENCE.toSeconds(), TimeUnit.SECONDS).stream()
            .map(Reply::getCode)
            .toList();
    assertThat(codes).containsOnly(ResultCode.OK, ResultCode.OVERLOADED);
    assertThat(codes).containsOnlyOnce(ResultCode.OVERLOADED);
    assertThat(follower.execute(add("eve", 1_00)).getCode()).isEqualTo(ResultCode.OK);
    streams.get(0).end();
    assertThat(streams.get(0).ended().isOk()).isTrue();
    TestStream taken = new TestStream(follower.channel, 1);
    taken.send(1, 0, add("eve", 1_00));
    assertThat(taken.reply(1).getCode()).isEqualTo(ResultCode.UNKNOWN_SESSION);
  }

  private List<ListenableFuture<Reply>> executeOnOneConnection(int count) {
    ManagedChannel channel = connect();
    ExecuteRequest request = ExecuteRequest.newBuilder().setCommand(add("bob", 1_00)).build();
    return IntStream.range(0, count)
        .mapToObj(i -> TradingGrpc.newFutureStub(channel).execute(request))
        .toList();
  }

  private ManagedChannel connect() {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(follower.endpoint).usePlaintext().build();
    callers.add(channel);
    return channel;
  }

  /** On connections of their own, each of which takes some more calls; all have been passed on. */
  private List<TestStream> openIdleStreams(int count) {
    List<TestStream> streams = new ArrayList<>();
    while (streams.size() < count) {
      ManagedChannel channel = connect();
      for (int i = 0; i < count / 4; i++) {
        streams.add(new TestStream(channel, 1));
      }
    }
    streams.forEach(stream -> stream.send(1, 0, add("nobody", -1)));
    streams.forEach(stream -> stream.reply(1));
    return streams;
  }

  @Test
  void badInputIsAnsweredThroughAFollowerToo() {
    Reply reply = follower.execute(add("alice", -1));
    assertThat(reply.getCode()).isEqualTo(ResultCode.INVALID_ARGUMENT);
    TestStream stream = follower.openStream();
    stream.send(1, 0, add("alice", -1));
    assertThat(stream.reply(1).getCode()).isEqualTo(ResultCode.INVALID_ARGUMENT);
    stream.send(1, 0, add("alice", 1));
    assertThat(stream.reply(1, 2).getCode()).isEqualTo(ResultCode.OK);
  }
}
