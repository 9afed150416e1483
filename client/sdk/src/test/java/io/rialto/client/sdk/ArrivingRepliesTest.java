package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.ResultCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Over TCP, because only a real transport receives a reply in parts. */
class ArrivingRepliesTest implements ReplyBudget {
  private static final int BUDGET_BYTES = 300_000;

  private final Semaphore free = new Semaphore(BUDGET_BYTES);
  private final CompletableFuture<Void> answering = new CompletableFuture<>();
  private ScriptedNode node;
  private GatewayClient client;

  @Override
  public boolean tryAcquire(long bytes) {
    return free.tryAcquire((int) bytes);
  }

  @Override
  public void release(long bytes) {
    free.release((int) bytes);
  }

  /** The node answers with a kilobyte for each byte of the query. */
  @BeforeEach
  void start() throws Exception {
    node = new ScriptedNode(new ScriptedLog());
    node.queries =
        query -> {
          ByteString body = ByteString.copyFrom(new byte[query.getCall().getBody().size() * 1_000]);
          return answering.thenApply(now -> QueryReply.newBuilder().setBody(body).build());
        };
    client =
        GatewayClient.connectForReads(
            ClientOptions.of(List.of(node.endpoint())), ReadPreference.VOTERS, this);
  }

  @AfterEach
  void stop() {
    await().until(() -> free.availablePermits() == BUDGET_BYTES);
    client.abort();
    node.close();
  }

  private CompletableFuture<QueryReply> read(int kilobytes) {
    return client
        .relay(Duration.ofMinutes(1), () -> false)
        .query("", BytesValue.of(ByteString.copyFrom(new byte[kilobytes])), Consistency.STRICT);
  }

  @Test
  void aReplyCountsUntilItsContinuationHasRun() {
    CompletableFuture<Integer> counted =
        read(200).thenApply(reply -> BUDGET_BYTES - free.availablePermits());
    answering.complete(null);

    await().until(counted::isDone);
    assertThat(counted.join()).isBetween(200_000, 210_000);
  }

  @Test
  void aReplyThatDoesNotFitIsRefusedAloneAlsoInABatch() {
    List<CompletableFuture<QueryReply>> large = new ArrayList<>();
    List<CompletableFuture<QueryReply>> small = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      large.add(read(400));
      small.add(read(1));
    }
    answering.complete(null);

    assertThat(large).allMatch(read -> read.join().getCode() == ResultCode.OVERLOADED);
    assertThat(small).allMatch(read -> read.join().getCode() == ResultCode.OK);
  }
}
