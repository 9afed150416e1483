package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.TestNode.buy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.embedded.EmbeddedChannel;
import io.rialto.metrics.GrpcConnections;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.call.Backlog;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.ingress.reads.ReadLimits;
import io.rialto.proto.access.AccessGrpc;
import io.rialto.proto.access.Role;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Summaries at a node whose read threads or reply buffers are taken, over real sockets. */
class BusyReadsTest {
  private static final int BACKLOG = 20;
  private static final SummaryRequest ALICE =
      SummaryRequest.newBuilder().setUser("alice").setConsistency(Consistency.STALE).build();

  private final TestNode node = new TestNode();
  private final ManagedChannel second =
      NettyChannelBuilder.forTarget(node.endpoint).usePlaintext().build();
  private final Semaphore begun = new Semaphore(0);
  private final Semaphore parked = new Semaphore(0);
  private final Semaphore mayRun = new Semaphore(0);

  @AfterEach
  void stop() {
    parked.release(ReadLimits.READ_THREADS);
    mayRun.release(IngressLimits.READS_WAITING_MAX);
    second.shutdownNow();
    node.close();
  }

  @Test
  void withoutAuthenticationConnectionsTakeTurns() throws Exception {
    node.execute(add("alice", 100));
    holdReadThreads(node.channel, "");

    assertThatItPassesTheBacklog(queue(second, "", 1));
  }

  @Test
  void usersTakeTurnsHoweverTheyAreSpreadOverConnections() throws Exception {
    node.execute(add("alice", 100));
    Callers callers = new Callers(node.channel);
    callers.user("viewer", Role.VIEWER);
    String root = callers.token("root");
    String viewer = callers.token("viewer");
    holdReadThreads(node.channel, root);
    queue(second, root, BACKLOG);

    assertThatItPassesTheBacklog(queue(second, viewer, 1));
  }

  @Test
  void summariesWhoseCallerHasLeftAreNotBuilt() throws Exception {
    node.execute(add("alice", 100));
    holdReadThreads(node.channel, "");
    Runnable onRead = node.machine.beforeView;
    Queue<Context> calls = new ConcurrentLinkedQueue<>();
    // Authentication views the state in the call's context, which shows the cancellation.
    node.machine.beforeView =
        () -> {
          onRead.run();
          if (Context.current().getDeadline() != null) {
            calls.add(Context.current());
          }
        };
    try (Context.CancellableContext leaving = Context.current().withCancellation()) {
      leaving.run(() -> queue(second, "", BACKLOG));
    }
    assertThat(calls).hasSizeGreaterThanOrEqualTo(BACKLOG);
    await().atMost(PATIENCE).until(() -> calls.stream().allMatch(Context::isCancelled));
    List<Iterator<BatchedResult>> lastOfEachLine =
        List.of(queue(node.channel, "", 1), queue(second, "", 1));

    mayRun.release(3 * BACKLOG);
    for (Iterator<BatchedResult> last : lastOfEachLine) {
      assertThat(SummaryReply.parseFrom(last.next().getReply()).getCode()).isEqualTo(ResultCode.OK);
    }

    assertThat(begun.availablePermits())
        .as("the rest of the first backlog, and the last two")
        .isEqualTo(BACKLOG - ReadLimits.READ_THREADS + 2);
  }

  @Test
  void aSummaryThatWasTooLargeIsNotBuiltAgainUntilThereIsRoom() {
    node.execute(add("small", 100));
    node.execute(add("alice", 1_000_000_000_00L));
    while (node.calls().summary(ALICE).getSerializedSize() <= IngressLimits.SMALL_REPLY_BYTES_MAX) {
      for (int i = 0; i < 50; i++) {
        assertThat(node.execute(buy("alice", "ABC", 10_000_00)).getCode()).isEqualTo(ResultCode.OK);
      }
    }
    onReadThreads(begun::release);
    Attributes socket =
        Attributes.newBuilder().set(GrpcConnections.CHANNEL, new EmbeddedChannel()).build();
    Backlog others = node.ingress.port().unsent().transportReady(socket).get(Backlog.KEY);
    others.add("unread", IngressLimits.UNSENT_READ_BYTES_MAX);

    assertThat(node.calls().summary(ALICE).getCode()).isEqualTo(ResultCode.OVERLOADED);
    assertThat(node.calls().summary(ALICE.toBuilder().setMinLogIndex(1).build()).getCode())
        .isEqualTo(ResultCode.OVERLOADED);
    assertThat(begun.availablePermits()).as("summaries that were built").isOne();
    assertThat(node.calls().summary(ALICE.toBuilder().setUser("small").build()).getCode())
        .isEqualTo(ResultCode.OK);

    others.remove("unread");
    assertThat(node.calls().summary(ALICE).getCode()).isEqualTo(ResultCode.OK);
  }

  /** Queues a backlog. One thread is left to work on it, and takes a permit for each summary. */
  private void holdReadThreads(Channel channel, String token) throws InterruptedException {
    AtomicInteger reads = new AtomicInteger();
    onReadThreads(
        () -> {
          Semaphore gate = reads.incrementAndGet() < ReadLimits.READ_THREADS ? parked : mayRun;
          begun.release();
          gate.acquireUninterruptibly();
        });
    queue(channel, token, BACKLOG);
    assertThat(begun.tryAcquire(ReadLimits.READ_THREADS, PATIENCE.toSeconds(), TimeUnit.SECONDS))
        .isTrue();
  }

  private void assertThatItPassesTheBacklog(Iterator<BatchedResult> summary)
      throws InvalidProtocolBufferException {
    // The summary that is running, one more of the backlog, and this one.
    mayRun.release(3);
    assertThat(SummaryReply.parseFrom(summary.next().getReply()).getSummary().getCashCents())
        .isEqualTo(100);
  }

  private void onReadThreads(Runnable beforeRead) {
    node.machine.beforeView =
        () -> {
          if (Thread.currentThread().getName().startsWith("rialto-read-")) {
            beforeRead.run();
          }
        };
  }

  /** A batch's calls begin in order, so the answer to its last shows that the summaries wait. */
  private static Iterator<BatchedResult> queue(Channel channel, String token, int summaries) {
    CallBatch.Builder batch = CallBatch.newBuilder();
    for (int i = 0; i < summaries; i++) {
      batch
          .addCallsBuilder()
          .setMethod(TradingGrpc.getSummaryMethod().getFullMethodName())
          .setToken(token)
          .setRequest(ALICE.toByteString());
    }
    batch.addCallsBuilder().setMethod(AccessGrpc.getWhoAmIMethod().getFullMethodName());
    Iterator<BatchedResult> results =
        BatchesGrpc.newBlockingStub(channel).withDeadlineAfter(PATIENCE).run(batch.build());
    assertThat(results.next().getPosition()).isEqualTo(summaries);
    return results;
  }
}
