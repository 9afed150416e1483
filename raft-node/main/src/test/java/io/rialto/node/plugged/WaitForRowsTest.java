package io.rialto.node.plugged;

import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.Message;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.Context;
import io.rialto.machine.RowReader;
import io.rialto.node.NodeCluster;
import io.rialto.node.cluster.peers.PeerLimits;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.reads.ReadLimits;
import io.rialto.node.plugged.BoardProto.Notes;
import io.rialto.node.sequencer.SequencerLimits;
import io.rialto.node.transport.TransportLimits;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries that wait, from the SDK to the rules. */
class WaitForRowsTest {
  private final Deque<ManagedChannel> channels = new ArrayDeque<>();
  private final Semaphore asked = new Semaphore(0);
  private final Mailbox mailbox =
      new Mailbox() {
        @Override
        public List<String> awaits(Message query, Context context, RowReader rows) {
          asked.release();
          return super.awaits(query, context, rows);
        }
      };

  @AfterEach
  void closeChannels() {
    channels.forEach(ManagedChannel::shutdownNow);
  }

  @Test
  void aWaitEndsWithItsChangeItsTimeOrARejection() throws Exception {
    try (TestNode node = new TestNode(new Plugged(mailbox), List.of());
        RialtoClient client = RialtoClient.connect(ClientOptions.of(List.of(node.endpoint)))) {
      CompletableFuture<QueryReply> waiting =
          waitFor("job", client, ChronoUnit.FOREVER.getDuration());
      assertThat(asked.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
      assertThat(waitFor("job", client, Duration.ZERO).join().getTimedOut()).isTrue();
      assertThat(waitFor("greedy", client, Duration.ofMinutes(1)).join().getMessage())
          .endsWith("17 awaited prefixes are over the limit of 16");
      assertThat(client.call("alice", Board.note("spam"), Notes.parser()).reply().getReason())
          .isEqualTo("SPAM");
      assertThat(waiting).isNotDone();

      assertThat(
              client
                  .call("alice", Board.note("job 1"), Notes.parser())
                  .orElseThrow()
                  .getTextsList())
          .contains("job 1");

      assertThat(Mailbox.texts(waiting.get(1, TimeUnit.MINUTES).getBody()))
          .containsExactly("job 1");
      assertThat(waiting.join().getTimedOut()).isFalse();
    }
  }

  @Tag("full")
  @Test
  void aWaitThatIsLongerThanItsCallEndsWithAnAnswer() {
    try (TestNode node = new TestNode(new Plugged(mailbox), List.of())) {
      node.execute(pin("a"));

      assertThat(node.calls().query(request("job", -1)).getTimedOut()).isTrue();
    }
  }

  @Tag("full")
  @Test
  void aWaitOutlastsItsLeader(@TempDir Path directory) throws Exception {
    List<String> ids = List.of("n1", "n2", "n3");
    try (NodeCluster cluster = new NodeCluster(directory, ids.toArray(String[]::new))) {
      ids.forEach(id -> cluster.start(id, new Plugged(mailbox)));
      cluster.awaitReady();
      try (RialtoClient client =
          RialtoClient.connect(ClientOptions.of(ids.stream().map(cluster::endpoint).toList()))) {
        CompletableFuture<QueryReply> waiting = waitFor("parcel", client, Duration.ofMinutes(2));
        assertThat(asked.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        String parcel = "parcel".repeat(10_000);

        cluster.stop(cluster.leader());
        cluster.execute(pin(parcel));

        assertThat(Mailbox.texts(waiting.join().getBody())).containsExactly(parcel);
      }
    }
  }

  @Tag("full")
  @Test
  void aSlowQueryIsNotHeldSoLongThatItsLastRunMissesTheDeadline() {
    Mailbox slow =
        new Mailbox() {
          @Override
          public Message query(Message query, Context context, RowReader rows) {
            return new CompletableFuture<Message>()
                .completeOnTimeout(Notes.getDefaultInstance(), 2_200, TimeUnit.MILLISECONDS)
                .join();
          }
        };
    try (TestNode node = new TestNode(new Plugged(slow), List.of())) {
      node.execute(pin("a"));

      QueryReply reply =
          node.calls()
              .withDeadlineAfter(4_400, TimeUnit.MILLISECONDS)
              .query(request("job", ReadLimits.QUERY_WAIT_MILLIS_MAX));

      assertThat(reply.getTimedOut()).isTrue();
    }
  }

  @Tag("full")
  @Test
  void aFollowerForwardsWaitsAndKeepsRoomForCommands() throws Exception {
    try (TestNode leader = new TestNode(new Plugged(mailbox), List.of());
        TestNode follower =
            new TestNode("n2", new ConcurrentHashMap<>(Map.of("n1", leader.endpoint)))) {
      follower.machine.elect("n1", false);
      assertThat(follower.calls().query(request("job", 1)).getTimedOut()).isTrue();
      leader.machine.hold();
      BlockingQueue<QueryReply> replies =
          send(
              PeerLimits.FORWARDED_STREAMS_MAX + 1,
              request("job", ReadLimits.QUERY_WAIT_MILLIS_MAX),
              follower);

      assertThat(next(replies).getMessage()).contains("too many calls are being passed on");
      assertThat(follower.execute(TestNode.add("alice", 1)).getMessage())
          .as("the leader's answer")
          .contains("not trading");
      leader.machine.release();
    }
  }

  @Tag("full")
  @Test
  void largeQueriesAreBoundedInBytesAndSmallOnesStillPass() throws Exception {
    try (TestNode node = new TestNode(new Plugged(mailbox), List.of())) {
      node.execute(pin("a"));
      node.machine.hold();
      QueryRequest large = request("x".repeat(65_532), 0);
      int fitting = SequencerLimits.USER_LARGE_REQUESTS_BYTES_MAX / 65_536;
      BlockingQueue<QueryReply> replies = send(fitting + 1, large, node);

      assertThat(next(replies).getMessage()).contains("too many large queries");
      QueryRequest small = request("a", 0).toBuilder().setConsistency(Consistency.STALE).build();
      assertThat(node.calls().query(small).getCode()).isEqualTo(ResultCode.OK);

      node.machine.release();
      for (int i = 0; i < fitting; i++) {
        assertThat(next(replies).getMessage()).doesNotContain("too many large queries");
      }
      assertThat(node.calls().query(large).getCode()).isEqualTo(ResultCode.OK);
    }
  }

  /** Over as many connections as that needs; the replies are in the order of their arrival. */
  private BlockingQueue<QueryReply> send(int count, QueryRequest request, TestNode node) {
    BlockingQueue<QueryReply> replies = new LinkedBlockingQueue<>();
    for (int i = 0; i < count; i++) {
      if (i % TransportLimits.CALLS_PER_CONNECTION_MAX == 0) {
        channels.push(ManagedChannelBuilder.forTarget(node.endpoint).usePlaintext().build());
      }
      var unused =
          Futures.transform(
              TradingGrpc.newFutureStub(channels.element()).query(request),
              replies::add,
              Runnable::run);
    }
    return replies;
  }

  private static QueryReply next(BlockingQueue<QueryReply> replies) throws InterruptedException {
    return Objects.requireNonNull(replies.poll(1, TimeUnit.MINUTES), "no reply");
  }

  private static QueryRequest request(String prefix, int waitMillis) {
    return QueryRequest.newBuilder()
        .setCall(MachineCalls.of(Mailbox.prefix(prefix)))
        .setWaitMillis(waitMillis)
        .build();
  }

  private static CompletableFuture<QueryReply> waitFor(
      String prefix, RialtoClient client, Duration wait) {
    return client.query(Mailbox.prefix(prefix), Consistency.STRICT, wait);
  }
}
