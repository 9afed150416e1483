package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.rialto.machine.Context;
import io.rialto.machine.RowReader;
import io.rialto.node.application.WatchLimits;
import io.rialto.node.ingress.TestClock;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.plugged.BoardProto.Prefix;
import io.rialto.node.plugged.Edition;
import io.rialto.node.plugged.Plugged;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import io.rialto.proto.trading.WatchReply;
import io.rialto.proto.trading.WatchRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients that do not read, over real sockets. A poster is a row of 250 KB. */
class UnsentRepliesTest {
  private static final int POSTER_BYTES = 250_000;
  private static final int SHARE_BYTES = IngressLimits.UNSENT_READ_BYTES_MAX / 3;
  private static final QueryRequest FOUR_POSTERS = query("poster");

  private final TestClock clock = new TestClock();
  private final AtomicInteger runs = new AtomicInteger();
  private final Edition countingRuns =
      new Edition() {
        @Override
        public Message query(Message query, Context context, RowReader rows) {
          runs.incrementAndGet();
          return super.query(query, context, rows);
        }
      };
  private final TestNode node = new TestNode(new Plugged(countingRuns), clock);
  private final UnsentReplies unsent = node.ingress.port().unsent();
  private final List<ManagedChannel> channels = new ArrayList<>();

  private long beforePosters;

  @BeforeEach
  void pinPosters() {
    beforePosters = pinned("first");
    IntStream.range(0, 4).forEach(poster -> pinned("poster " + poster));
  }

  @AfterEach
  void stop() {
    try (node) {
      channels.forEach(ManagedChannel::shutdownNow);
      until(() -> unsent.bytes() == 0);
    }
  }

  @Test
  void aConnectionBeyondItsShareIsRefusedLargeRepliesUntilItReads() throws Exception {
    ManagedChannel slow = connect();
    List<Unread<QueryReply>> calls = fillShare(slow);

    assertThat(unsent.bytes()).isBetween(SHARE_BYTES - 2_000_000L, SHARE_BYTES + 3_000_000L);
    var sameConnection = TradingGrpc.newBlockingStub(slow).withDeadlineAfter(PATIENCE);
    QueryReply refused = sameConnection.query(FOUR_POSTERS);
    assertThat(refused.getCode()).isEqualTo(ResultCode.OVERLOADED);
    assertThat(refused.getRetryAfterMillis()).isPositive();
    int runsBefore = runs.get();
    assertThat(sameConnection.query(FOUR_POSTERS).getCode()).isEqualTo(ResultCode.OVERLOADED);
    assertThat(runs).as("a retry does not run").hasValue(runsBefore);
    assertThat(sameConnection.query(query("none")).getCode()).isEqualTo(ResultCode.OK);
    assertThat(node.calls().query(FOUR_POSTERS).getCode()).isEqualTo(ResultCode.OK);

    calls.get(0).read();
    assertThat(calls.get(0).end().isOk()).isTrue();
    calls.forEach(unread -> unread.call.cancel("not needed", null));
    until(() -> unsent.bytes() == 0);
    assertThat(sameConnection.query(FOUR_POSTERS).getCode()).isEqualTo(ResultCode.OK);
  }

  @Test
  void aBatchCountsItsRepliesAndStillAnswersItsCommand() throws Exception {
    CallBatch.Builder batch = CallBatch.newBuilder();
    IntStream.range(0, 30).forEach(each -> add(batch, TradingGrpc.getQueryMethod(), FOUR_POSTERS));
    ManagedChannel slow = connect();
    new Unread<>(slow, BatchesGrpc.getRunMethod(), batch.build());
    until(() -> node.ingress.port().refusals().counted(ResultCode.OVERLOADED) > 0);
    assertThat(unsent.bytes()).isLessThan(SHARE_BYTES + 3_000_000L);

    ExecuteRequest command = ExecuteRequest.newBuilder().setCommand(pin("poster 0")).build();
    add(batch.clear(), TradingGrpc.getExecuteMethod(), command);
    BatchedResult result =
        BatchesGrpc.newBlockingStub(slow).withDeadlineAfter(PATIENCE).run(batch.build()).next();

    assertThat(Reply.parseFrom(result.getReply()).getCode()).isEqualTo(ResultCode.OK);
  }

  @Test
  void theConnectionWithMostStalledBytesIsClosedAndASmallOneStays() throws Exception {
    Unread<QueryReply> harmless =
        new Unread<>(connect(), TradingGrpc.getQueryMethod(), FOUR_POSTERS);
    ManagedChannel slow = connect();
    List<Unread<QueryReply>> stalled = fillShare(slow);

    clock.skip(IngressLimits.REPLY_STALL_MILLIS);

    // The count falls before the socket closes, and a reply can still be read in between.
    until(() -> slow.getState(false) != ConnectivityState.READY);
    assertThat(unsent.bytes()).isLessThan(2_000_000);
    stalled.get(0).read();
    assertThat(stalled.get(0).end().isOk()).isFalse();
    harmless.read();
    assertThat(harmless.end().isOk()).isTrue();
  }

  @Test
  void watchesPauseWhileTheirConnectionHasNoRoom() throws Exception {
    ManagedChannel slow = connect();
    List<Unread<WatchReply>> watches =
        Stream.generate(() -> watch(slow, beforePosters))
            .limit(SHARE_BYTES / 1_000_000 + 4)
            .toList();
    until(() -> unsent.bytes() >= SHARE_BYTES);

    // Its first update comes after the look at the others.
    assertThat(node.calls().watch(WatchRequest.getDefaultInstance()).next().getRowsCount())
        .isPositive();
    assertThat(watches).anyMatch(watch -> !watch.headers.isDone());

    watches.forEach(Unread::read);
    until(
        () ->
            watches.stream()
                .allMatch(watch -> watch.replies.stream().anyMatch(reply -> !reply.getGoesOn())));
  }

  @Test
  void aLargeUpdateOfAWatchIsSentNoFasterThanItIsRead() throws Exception {
    long index = pinned("poster 0");
    int posters = WatchLimits.WATCH_AT_ONCE_BYTES_MAX / POSTER_BYTES + 4;
    IntStream.range(0, posters).forEach(poster -> pinned("poster new " + poster));

    Unread<WatchReply> watch = watch(connect(), index);
    until(() -> unsent.bytes() > POSTER_BYTES);
    // The watches' thread is done with the first one once it serves the second.
    watch(connect(), pinned("poster new 0")).headers.get(1, TimeUnit.MINUTES);
    assertThat(unsent.bytes()).isLessThan(3L * POSTER_BYTES);

    watch.read();
    until(() -> watch.replies.stream().anyMatch(reply -> !reply.getGoesOn()));
    assertThat(
            watch.replies.stream()
                .takeWhile(WatchReply::getGoesOn)
                .mapToInt(WatchReply::getRowsCount)
                .sum())
        .isBetween(posters - 1, posters);
  }

  private List<Unread<QueryReply>> fillShare(ManagedChannel channel) throws Exception {
    List<Unread<QueryReply>> calls = new ArrayList<>();
    for (int each = 0; each < SHARE_BYTES / 1_000_000 + 4; each++) {
      calls.add(new Unread<>(channel, TradingGrpc.getQueryMethod(), FOUR_POSTERS));
      calls.get(each).headers.get(1, TimeUnit.MINUTES);
    }
    return calls;
  }

  private static Unread<WatchReply> watch(ManagedChannel channel, long afterIndex) {
    WatchRequest request = WatchRequest.newBuilder().setAfterLogIndex(afterIndex).build();
    return new Unread<>(channel, TradingGrpc.getWatchMethod(), request);
  }

  private long pinned(String text) {
    Reply reply = node.execute(pin(text));
    assertThat(reply.getCode()).isEqualTo(ResultCode.OK);
    return reply.getLogIndex();
  }

  private static void add(CallBatch.Builder batch, MethodDescriptor<?, ?> method, Message request) {
    batch
        .addCallsBuilder()
        .setMethod(method.getFullMethodName())
        .setRequest(request.toByteString());
  }

  private static QueryRequest query(String prefix) {
    return QueryRequest.newBuilder()
        .setCall(MachineCalls.of(Prefix.newBuilder().setText(prefix).build()))
        .setConsistency(Consistency.STALE)
        .build();
  }

  private ManagedChannel connect() {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(node.endpoint)
            .usePlaintext()
            .flowControlWindow(65_536)
            .build();
    channels.add(channel);
    return channel;
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(PATIENCE).pollInterval(5, TimeUnit.MILLISECONDS).until(condition);
  }

  /** A call that takes no reply until it is told to. */
  private static final class Unread<R> extends ClientCall.Listener<R> {
    final ClientCall<?, R> call;
    final CompletableFuture<Metadata> headers = new CompletableFuture<>();
    final List<R> replies = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Status> status = new CompletableFuture<>();

    <Q> Unread(ManagedChannel channel, MethodDescriptor<Q, R> method, Q request) {
      ClientCall<Q, R> started = channel.newCall(method, CallOptions.DEFAULT);
      call = started;
      started.start(this, new Metadata());
      started.sendMessage(request);
      started.halfClose();
    }

    void read() {
      call.request(Integer.MAX_VALUE);
    }

    Status end() throws Exception {
      return status.get(1, TimeUnit.MINUTES);
    }

    @Override
    public void onHeaders(Metadata received) {
      headers.complete(received);
    }

    @Override
    public void onMessage(R reply) {
      replies.add(reply);
    }

    @Override
    public void onClose(Status ended, Metadata trailers) {
      status.complete(ended);
    }
  }
}
