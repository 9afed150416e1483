package io.rialto.node.ingress.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import io.grpc.Channel;
import io.grpc.Status;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.TestStream;
import io.rialto.proto.access.PutUserRequest;
import io.rialto.proto.access.Role;
import io.rialto.proto.access.TierLimits;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.quotes.QuoteFailure;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.DumpLogChunk;
import io.rialto.proto.trading.DumpLogRequest;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class TiersTest {
  private final TestNode node = new TestNode();
  private final Callers callers = new Callers(node.channel);
  private final Channel alice = callers.user("alice", Role.TRADER);

  @AfterEach
  void stop() {
    node.close();
    assertThat(node.halts).isEmpty();
  }

  private void set(TierLimits.Builder limits) {
    assertThat(Callers.access(callers.root).setTier(limits.build()).getCode())
        .isEqualTo(ResultCode.OK);
  }

  private static Reply execute(Channel caller, String id, Command command) {
    return Callers.trading(caller)
        .execute(ExecuteRequest.newBuilder().setRequestId(id).setCommand(command).build());
  }

  @Test
  void aCommandOverTheRateCostsNoWriteAndARetryHasItsFirstReply() {
    set(TierLimits.newBuilder().setCommandsPerSecond(1).setBurst(1));
    Command add = TestNode.add("alice", 1);
    long index = execute(alice, "first", add).getLogIndex();
    int[] sent = {0};

    Reply refused =
        await()
            .pollDelay(Duration.ZERO)
            .atMost(TestNode.PATIENCE)
            .until(
                () -> execute(alice, "r" + ++sent[0], add),
                reply -> reply.getCode() != ResultCode.OK);

    assertThat(refused.getCode()).isEqualTo(ResultCode.OVERLOADED);
    assertThat(refused.getRetryAfterMillis()).isBetween(1, 1_001);
    assertThat(node.machine.log().toString()).doesNotContain("\"r" + sent[0] + "\"");
    assertThat(execute(alice, "first", add).getLogIndex()).isEqualTo(index);
    callers.put(PutUserRequest.newBuilder().setUser("alice").setIsPremium(true));
    for (Channel unlimited : List.of(alice, alice, callers.root, callers.root)) {
      assertThat(execute(unlimited, "", add).getCode()).isEqualTo(ResultCode.OK);
    }
  }

  @Test
  void eachCallOfABatchCountsAgainstItsUsersTier() throws Exception {
    set(TierLimits.newBuilder().setQuotesPerMinute(1));
    execute(alice, "", TestNode.add("alice", 1));
    CallBatch.Builder batch = CallBatch.newBuilder();
    for (String symbol : List.of("AAA", "BBB", "CCC")) {
      batch
          .addCallsBuilder()
          .setMethod(TradingGrpc.getExecuteMethod().getFullMethodName())
          .setToken(callers.token("alice"))
          .setRequest(
              ExecuteRequest.newBuilder()
                  .setCommand(TestNode.quote("alice", symbol))
                  .build()
                  .toByteString());
    }

    List<ResultCode> codes = new ArrayList<>();
    for (BatchedResult result :
        Lists.newArrayList(
            BatchesGrpc.newBlockingStub(callers.root)
                .withDeadlineAfter(TestNode.PATIENCE)
                .run(batch.build()))) {
      codes.add(Reply.parseFrom(result.getReply()).getCode());
    }

    assertThat(codes)
        .containsExactlyInAnyOrder(ResultCode.OK, ResultCode.OVERLOADED, ResultCode.OVERLOADED);
    assertThat(node.proxy.requests()).hasSize(1);
  }

  @Test
  void aLookupAheadCountsOnceAndTheLimitRefusesNothingEarly() {
    set(TierLimits.newBuilder().setQuotesPerMinute(3));
    execute(alice, "", TestNode.add("alice", 1));
    node.proxy.hold("AAA");
    TestStream stream = new TestStream(alice, Callers.openSession(alice));
    stream.send(
        stream.command(1, 0, TestNode.quote("alice", "AAA")),
        stream.command(2, 1, TestNode.quote("alice", "BBB")),
        stream.command(3, 2, TestNode.quote("alice", "CCC")),
        stream.command(4, 3, TestNode.add("alice", 1)),
        stream.command(5, 4, TestNode.quote("alice", "DDD")));
    await().atMost(TestNode.PATIENCE).until(() -> node.proxy.requests().size() == 3);
    node.proxy.release("AAA");

    assertThat(Stream.of(1, 2, 3, 4).map(sequence -> stream.reply(sequence).getCode()))
        .containsOnly(ResultCode.OK);
    assertThat(stream.reply(5).getMessage()).isEqualTo("your tier allows 3 quote lookups a minute");
    assertThat(stream.reply(5).getReason()).isEqualTo("RATE_LIMITED");
    assertThat(node.proxy.requests())
        .extracting(request -> request.getSymbol())
        .containsExactlyInAnyOrder("AAA", "BBB", "CCC");
  }

  @Test
  void aCommandWhoseLookupAheadHasFailedDoesNotPayAgain() {
    set(TierLimits.newBuilder().setQuotesPerMinute(2));
    execute(alice, "", TestNode.add("alice", 1));
    CompletableFuture<Void> asked = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    node.proxy.beforeSigning(
        quote -> {
          asked.complete(null);
          released.join();
          return quote;
        });
    TestStream stream = new TestStream(alice, Callers.openSession(alice));
    stream.send(1, 0, TestNode.quote("alice", "AAA"));
    await().atMost(TestNode.PATIENCE).until(asked::isDone);
    node.proxy.fail(
        Status.UNAVAILABLE, QuoteFailure.newBuilder().setRetryAfterMillis(300_000).build());
    stream.send(2, 1, TestNode.quote("alice", "BBB"));
    await().atMost(TestNode.PATIENCE).until(() -> node.proxy.requestsFor("BBB") == 1);
    released.complete(null);

    assertThat(stream.reply(2).getCode()).isEqualTo(ResultCode.QUOTE_UNAVAILABLE);
    assertThat(node.proxy.requestsFor("BBB")).isEqualTo(2);
  }

  @Test
  void onlyPricesThatAreFetchedCount() {
    set(TierLimits.newBuilder().setQuotesPerMinute(1));
    execute(alice, "", TestNode.add("alice", 1));
    execute(callers.root, "", TestNode.quote("alice", "AAA"));

    assertThat(
            Stream.of("AAA", "BBB", "BBB", "CCC")
                .map(symbol -> execute(alice, "", TestNode.quote("alice", symbol)).getCode()))
        .containsExactly(ResultCode.OK, ResultCode.OK, ResultCode.OK, ResultCode.OVERLOADED);
    assertThat(node.proxy.requests()).hasSize(2);
  }

  @Test
  void aDumpBeyondTheWindowIsRefusedUnlessLimitedHistoryIsAccepted() {
    set(TierLimits.newBuilder().setHistoryMillis(3_600_000));
    long millis = execute(alice, "", TestNode.add("alice", 7_77)).getLogTimeMillis();
    DumpLogRequest own = DumpLogRequest.newBuilder().setUser("alice").build();
    assertThat(xml(dump(alice, own))).contains("7.77");
    set(TierLimits.newBuilder().setHistoryMillis(1));
    await()
        .atMost(TestNode.PATIENCE)
        .until(() -> node.machine.standing().applied().logTimeMillis() > millis + 1);

    assertThatThrownBy(() -> dump(alice, own))
        .hasMessageContaining("PERMISSION_DENIED")
        .hasMessageContaining("older history exists");
    List<DumpLogChunk> limited =
        dump(alice, own.toBuilder().setAcceptsLimitedHistory(true).build());
    assertThat(limited).anyMatch(chunk -> chunk.getLimitedBeforeLogIndex() > 0);
    assertThat(xml(limited)).doesNotContain("7.77");
    assertThat(xml(dump(callers.root, own))).contains("7.77");
  }

  private static String xml(List<DumpLogChunk> chunks) {
    return chunks.stream()
        .map(chunk -> chunk.getXml().toStringUtf8())
        .collect(Collectors.joining());
  }

  private static List<DumpLogChunk> dump(Channel caller, DumpLogRequest request) {
    return Lists.newArrayList(Callers.trading(caller).dumpLog(request));
  }
}
