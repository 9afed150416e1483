package io.rialto.client.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.rialto.client.scripted.InMemoryServer;
import io.rialto.proto.batch.BatchedRequest;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.CommandKind;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.TradingGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CallBatcherTest implements InMemoryServer {
  private static final Duration HOLD = Duration.ofMillis(CallBatcher.HOLD_MILLIS_MAX);
  private static final Duration DEADLINE = Duration.ofSeconds(8);

  private final VirtualClients clock = new VirtualClients(this);
  private final Wires wires = clock.wires(ClientOptions.of(List.of(endpoint())));
  private final Map<String, StreamObserver<Reply>> alone = new LinkedHashMap<>();
  private final List<CallBatch> batches = new ArrayList<>();
  private final Map<String, CommandResult> results = new HashMap<>();
  private StreamObserver<BatchedResult> latestBatch;
  private boolean isClosed;

  @Override
  public String endpoint() {
    return "node:1";
  }

  @Override
  public boolean isClosed() {
    return isClosed;
  }

  @Override
  public List<ServerServiceDefinition> services() {
    return List.of(
        new TradingGrpc.TradingImplBase() {
          @Override
          public void execute(ExecuteRequest request, StreamObserver<Reply> out) {
            alone.put(request.getRequestId(), out);
          }
        }.bindService(),
        new BatchesGrpc.BatchesImplBase() {
          @Override
          public void run(CallBatch batch, StreamObserver<BatchedResult> out) {
            batches.add(batch);
            latestBatch = out;
          }
        }.bindService());
  }

  @BeforeEach
  void sendAFewAloneAndHoldTwo() {
    clock.hold();
    List.of("1", "2", "3", "4", "a", "b").forEach(id -> send(id, DEADLINE));
    assertThat(alone).containsOnlyKeys("1", "2", "3", "4");
    assertThat(batches).isEmpty();
  }

  @Test
  void heldCallsLeaveWithTheNextAnswerAndEachEndsWithItsOwnResult() {
    alone.get("4").onNext(Reply.getDefaultInstance());
    alone.get("4").onCompleted();
    assertThat(batches.get(0).getCallsList())
        .extracting(BatchedRequest::getToken)
        .containsExactly("token-a", "token-b");

    answer(1);

    assertThat(results).containsOnlyKeys("4", "b");
    assertThat(results.get("b").reply().getLogIndex()).isEqualTo(77);
  }

  @Test
  void oneMessageCanEndSeveralCalls() {
    clock.advance(HOLD);
    latestBatch.onNext(result(1, 78).addMore(result(0, 79)).build());

    assertThat(batches.get(0).getAcceptsMore()).isTrue();
    assertThat(Stream.of("a", "b").map(id -> results.get(id).reply().getLogIndex()))
        .containsExactly(79L, 78L);
  }

  @Test
  void aFullBatchLeavesAtOnce() {
    IntStream.range(0, CallBatcher.CALLS_MAX).forEach(number -> send("n" + number, DEADLINE));

    assertThat(batches).extracting(CallBatch::getCallsCount).containsExactly(CallBatcher.CALLS_MAX);
  }

  @Test
  void aCallWithLittleTimeOrManyBytesGoesAlone() {
    send("hurried", Duration.ofSeconds(1));
    send("x".repeat(500), DEADLINE);

    assertThat(alone).containsKeys("hurried", "x".repeat(500));
  }

  @Test
  void aNodeThatRefusesABatchGetsEachCallAloneAndIsAskedAgainLater() {
    clock.advance(HOLD);
    latestBatch.onError(Status.UNIMPLEMENTED.asException());
    send("c", DEADLINE);
    assertThat(alone).containsKeys("a", "b", "c");

    clock.advance(Duration.ofMillis(CallBatcher.REST_MILLIS));
    IntStream.range(0, 6).forEach(number -> send("n" + number, DEADLINE));
    clock.advance(HOLD);
    assertThat(batches).extracting(CallBatch::getCallsCount).containsExactly(2, 2);
  }

  @Test
  void afterABrokenBatchOnlyCallsWithoutAResultAreSentAgain() {
    clock.advance(HOLD);
    answer(0);
    latestBatch.onError(Status.UNAVAILABLE.asException());
    clock.advance(Duration.ofSeconds(1));

    assertThat(alone).containsKey("b").doesNotContainKey("a");
  }

  @Test
  void aCallInALostBatchIsUnknownAndOneThatNeverLeftIsARetry() {
    clock.advance(HOLD);
    send("c", DEADLINE);
    send("d", DEADLINE);
    isClosed = true;
    latestBatch.onError(Status.UNAVAILABLE.asException());
    clock.advance(DEADLINE);

    assertThat(Stream.of("a", "b").map(id -> results.get(id).kind()))
        .containsOnly(CommandResult.Kind.UNKNOWN);
    assertThat(Stream.of("c", "d").map(id -> results.get(id).kind()))
        .containsOnly(CommandResult.Kind.RETRY);
  }

  @Test
  void closingEndsHeldCallsAndSendsNone() {
    wires.shutDown();
    clock.advance(HOLD);

    assertThat(results).containsKeys("a", "b");
    assertThat(batches).isEmpty();
  }

  private void answer(int position) {
    latestBatch.onNext(result(position, 77).build());
  }

  private static BatchedResult.Builder result(int position, long logIndex) {
    return BatchedResult.newBuilder()
        .setPosition(position)
        .setReply(Reply.newBuilder().setLogIndex(logIndex).build().toByteString());
  }

  private void send(String id, Duration deadline) {
    ExecuteRequest request =
        ExecuteRequest.newBuilder()
            .setRequestId(id)
            .setCommand(
                Command.newBuilder().setKind(CommandKind.ADD).setUser("alice").setAmountCents(1))
            .build();
    new RequestCall(
            new Wires(wires, "token-" + id, () -> false),
            new UnknownRequests(),
            new RequestId.Given(request.getRequestId()),
            request.getCommand())
        .start(deadline.toNanos(), result -> results.put(id, result));
  }
}
