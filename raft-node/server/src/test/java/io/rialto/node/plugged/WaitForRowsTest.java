package io.rialto.node.plugged;

import static io.rialto.node.plugged.Edition.pin;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.rialto.client.sdk.ClientOptions;
import io.rialto.client.sdk.RialtoClient;
import io.rialto.machine.Context;
import io.rialto.machine.RowReader;
import io.rialto.node.NodeCluster;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.plugged.BoardProto.Notes;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Queries that wait, from the SDK to the rules. */
@ExtendWith(DevelopmentFormat.class)
class WaitForRowsTest {
  private final Semaphore asked = new Semaphore(0);
  private final Mailbox mailbox =
      new Mailbox() {
        @Override
        public List<String> awaits(Message query, Context context, RowReader rows) {
          asked.release();
          return super.awaits(query, context, rows);
        }
      };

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
      QueryRequest request =
          QueryRequest.newBuilder()
              .setCall(MachineCalls.of(Mailbox.prefix("job")))
              .setWaitMillis(-1)
              .build();

      assertThat(node.calls().query(request).getTimedOut()).isTrue();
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

  private static CompletableFuture<QueryReply> waitFor(
      String prefix, RialtoClient client, Duration wait) {
    return client.query(Mailbox.prefix(prefix), Consistency.STRICT, wait);
  }
}
