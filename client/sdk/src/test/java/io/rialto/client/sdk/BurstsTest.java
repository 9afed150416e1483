package io.rialto.client.sdk;

import static io.rialto.client.sdk.CommandResult.Kind.DONE;
import static io.rialto.client.sdk.CommandResult.Kind.RETRY;
import static io.rialto.client.sdk.CommandResult.Kind.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import io.rialto.client.scripted.ScriptedLog;
import io.rialto.client.scripted.ScriptedNode;
import io.rialto.proto.batch.BatchedRequest;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many calls without a session: their queues, batches, connections and backpressure. */
@Timeout(120)
class BurstsTest {
  /** What one user can have at the nodes. */
  private static final int SHARE = ClientLimits.COMMANDS_SENT_MAX / 2;

  private static final Reply OK = Reply.getDefaultInstance();
  private static final StringValue QUERY = StringValue.of("door");
  private static final Command DEPOSIT =
      Commands.call("alice", MakeTransferRequest.newBuilder().setClientId("d").build());
  private static final Command ORDER =
      Commands.call("alice", PlaceOrderRequest.newBuilder().setClientId("o").build());

  private final HoldingNode leader = new HoldingNode("n1:1");
  private final HoldingNode other = new HoldingNode("n2:1");
  private final VirtualClients clock = new VirtualClients(leader, other);
  private final ClientOptions options = ClientOptions.of(List.of("n1:1", "n2:1")).withToken("key");
  private final List<String> connections = new ArrayList<>();
  private RialtoClient client;

  @BeforeEach
  void connect() {
    clock.hold();
    Transport counted =
        (endpoint, executor) -> {
          connections.add(endpoint);
          return clock.network.open(endpoint, executor);
        };
    client = new RialtoClient(options, new Wires(options, clock, counted, new SplittableRandom(1)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aBurstThatOutlastsAnAttemptIsSentOnce(boolean takesBatches) {
    leader.takesBatches = takesBatches;
    List<CompletableFuture<CommandResult>> burst = send(DEPOSIT, 3 * SHARE);

    for (int round = 0; round < 3; round++) {
      clock.advance(Duration.ofSeconds(4));
      assertThat(leader.commands).hasSize(SHARE);
      leader.answerAll(OK);
    }

    assertThat(kinds(burst)).containsOnly(DONE);
    assertThat(burst).allMatch(call -> call.join().attempts() == 1);
    assertThat(connections).hasSize(takesBatches ? 1 : 3);
  }

  @Test
  void concurrentCommandsShareBatchesWithTheClientsToken() {
    send(DEPOSIT, 100);

    assertThat(leader.batches).extracting(CallBatch::getCallsCount).containsExactly(64, 32);
    assertThat(leader.batches.get(0).getCallsList())
        .extracting(BatchedRequest::getToken)
        .containsOnly("key");
  }

  @Test
  void ordersAndQueriesThatWaitDelayNeitherADepositNorARead() {
    send(ORDER, SHARE + 1);
    for (int count = 0; count <= ClientLimits.WAITS_SENT_MAX; count++) {
      var unused = client.query(QUERY, Consistency.STRICT, Duration.ofMinutes(1));
    }
    clock.advance(Duration.ofSeconds(1));
    assertThat(leader.queries).hasSize(ClientLimits.WAITS_SENT_MAX);

    var deposit = client.requestIdempotent(DEPOSIT);
    var read = client.query(QUERY, Consistency.STRICT, StringValue.parser());
    leader.commands.getLast().accept(OK);
    leader.queries.getLast().accept(QueryReply.newBuilder().setBody(QUERY.toByteString()).build());

    assertThat(deposit).isDone();
    assertThat(read.getNow(null).orElseThrow()).isEqualTo(QUERY);
  }

  @Test
  void usersWhoseCommandsAreStuckLeaveRoomForOthers() {
    send(DEPOSIT, 2 * SHARE);
    send(DEPOSIT.toBuilder().setUser("bob").build(), 2 * SHARE);
    List<CompletableFuture<CommandResult>> calls =
        send(DEPOSIT.toBuilder().setUser("cy").build(), SHARE);

    while (leader.commands.size() > SHARE + SHARE / 2) {
      leader.commands.removeLast().accept(OK);
      clock.advance(Duration.ofMillis(CallBatcher.HOLD_MILLIS_MAX));
    }

    assertThat(kinds(calls)).containsOnly(DONE);
  }

  @Test
  void moreCommandsAreSentOnlyWhileTheLeaderHasRoom() {
    int largeShare = ClientLimits.COMMANDS_SENT_TO_LEADER_MAX / 2;
    send(DEPOSIT, SHARE + largeShare + 2 * SHARE);

    leader.hasRoom = true;
    leader.answerAll(OK);
    clock.advance(Duration.ofMillis(CallBatcher.HOLD_MILLIS_MAX));
    assertThat(leader.commands).hasSize(largeShare);

    leader.hasRoom = false;
    leader.answerAll(OK);
    clock.advance(Duration.ofMillis(CallBatcher.HOLD_MILLIS_MAX));
    assertThat(leader.commands).hasSize(SHARE);
  }

  @Test
  void commandsFromBeforeTheLeaderRanOutOfRoomHoldUpNoOtherUser() {
    leader.hasRoom = true;
    send(DEPOSIT, ClientLimits.COMMANDS_SENT_TO_LEADER_MAX);
    leader.answerAll(OK);
    leader.hasRoom = false;
    leader.commands.removeLast().accept(OK);
    clock.advance(Duration.ofMillis(CallBatcher.HOLD_MILLIS_MAX));
    int stuck = leader.commands.size();

    send(DEPOSIT.toBuilder().setUser("bob").build(), SHARE);

    assertThat(stuck).isGreaterThan(ClientLimits.COMMANDS_SENT_MAX);
    assertThat(leader.commands).hasSize(stuck + SHARE);
  }

  @Test
  void callsThatAreToldToPauseMakeRoom() {
    send(ORDER, SHARE + 1);

    leader.answerAll(
        Reply.newBuilder().setCode(ResultCode.OVERLOADED).setRetryAfterMillis(900).build());
    clock.advance(Duration.ofMillis(CallBatcher.HOLD_MILLIS_MAX));

    assertThat(leader.commands).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyACallThatNeverLeftTheQueueIsARetry(boolean closes) {
    List<CompletableFuture<CommandResult>> sent = send(DEPOSIT, SHARE);
    List<CompletableFuture<CommandResult>> queued = send(DEPOSIT, 10);

    if (closes) {
      client.abort();
    } else {
      clock.advance(options.deadline());
    }

    assertThat(kinds(sent)).containsOnly(UNKNOWN);
    assertThat(kinds(queued)).containsOnly(RETRY);
    assertThat(queued.get(0).join().reply().getMessage())
        .contains(closes ? "the client is closed" : "behind unanswered calls; n1:1");
  }

  @Test
  void allCallsLeaveAFrozenLeaderAfterThreeSeconds() {
    var wait = client.query(QUERY, Consistency.STRICT, Duration.ofMinutes(1));
    clock.advance(Duration.ofSeconds(1));
    send(DEPOSIT, 10);
    clock.network.pause(leader);

    clock.advance(Duration.ofSeconds(2));

    assertThat(other.commands).hasSize(10);
    other.queries.remove().accept(QueryReply.getDefaultInstance());
    assertThat(wait).isDone();
  }

  @Test
  void aCallThatCannotBeRepeatedKeepsItsConnection() {
    var unused = client.query(QUERY, Consistency.STRICT, Duration.ofMinutes(1));
    clock.network.pause(leader);
    var scrub = client.scrub("n1:1", Duration.ofMinutes(1));

    clock.advance(Duration.ofSeconds(5));

    assertThat(scrub).isNotDone();
    assertThat(other.queries).hasSize(1);
  }

  @Test
  void anUnsentDuplicateLeavesTheRetryWindowOfTheFirstCall() {
    Wires wires = clock.wires(options);
    UnknownRequests unknown = new UnknownRequests();
    ExecuteRequest request =
        ExecuteRequest.newBuilder().setRequestId("id").setCommand(DEPOSIT).build();
    RequestCall duplicate =
        new RequestCall(
            wires, unknown, new RequestId.Given(request.getRequestId()), request.getCommand());
    new RequestCall(
            wires, unknown, new RequestId.Given(request.getRequestId()), request.getCommand())
        .start(options.deadlineNanos(), result -> {});
    clock.advance(options.deadline());

    assertThat(duplicate.refuse("full").kind()).isEqualTo(UNKNOWN);
    assertThat(unknown.millisLeft("id")).contains(Duration.ofMinutes(8).toMillis());
  }

  @Test
  void theBoundIsLoweredOnlyByItsProperty() {
    Properties system = new Properties();
    assertThat(SessionlessCommands.bound(options.withCommandsInFlightMax(1), system))
        .isEqualTo(50_000);
    assertThat(SessionlessCommands.bound(options.withCommandsInFlightMax(70_000), system))
        .isEqualTo(70_000);
    system.setProperty("rialto.sessionlessCommandsMax", "7");
    assertThat(SessionlessCommands.bound(options, system)).isEqualTo(7);
    system.setProperty("rialto.sessionlessCommandsMax", "0");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SessionlessCommands.bound(options, system));
  }

  @Test
  void cancellingATypedQueryEndsItsWait() {
    client
        .query(QUERY, Consistency.STRICT, Duration.ofMinutes(1), StringValue.parser())
        .cancel(true);

    leader.queries.remove().accept(QueryReply.newBuilder().setTimedOut(true).build());

    assertThat(leader.queries).isEmpty();
  }

  @Test
  void beyondTheBoundACallerWaitsForAResult() throws InterruptedException {
    client = new RialtoClient(options, 2, clock.wires(options));
    send(DEPOSIT, 2);
    Thread caller = new Thread(() -> send(DEPOSIT, 1));
    caller.start();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> caller.getState() == Thread.State.TIMED_WAITING);
    assertThat(leader.commands).hasSize(2);

    leader.commands.remove().accept(OK);
    caller.join();

    assertThat(leader.commands).hasSize(2);
  }

  @Test
  void aRefusedRepeatOfAnUnknownRequestStaysUnknown() {
    client = new RialtoClient(options, 1, clock.wires(options));
    var first = client.request("id", DEPOSIT);
    clock.advance(options.deadline());
    send(DEPOSIT, 1);

    Thread.currentThread().interrupt();
    var calls = List.of(first, client.request("id", DEPOSIT), client.request("new", DEPOSIT));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(kinds(calls)).containsExactly(UNKNOWN, UNKNOWN, RETRY);
  }

  @Test
  void aContinuationPassesTheBoundAndAGatewayRefuses() throws IOException {
    try (ScriptedNode node = new ScriptedNode(new ScriptedLog())) {
      ClientOptions one =
          ClientOptions.of(List.of(node.endpoint())).withDeadline(Duration.ofDays(1));

      CompletableFuture<QueryReply> answer = new CompletableFuture<>();
      node.queries = query -> answer;
      node.refusal = () -> Reply.newBuilder().setCode(ResultCode.UNAVAILABLE).build();
      try (RialtoClient own = new RialtoClient(one, 1, new Wires(one, ReadPreference.VOTERS));
          GatewayClient gateway = new GatewayClient(one, 1, ReadPreference.VOTERS)) {
        var chained =
            own.query(QUERY, Consistency.STRICT)
                .thenApply(reply -> List.of(own.request("a", DEPOSIT), own.request("b", DEPOSIT)));
        answer.complete(QueryReply.getDefaultInstance());

        assertThat(chained.join()).noneMatch(CompletableFuture::isDone);
        assertThat(gateway.request("", "c", DEPOSIT)).isNotDone();
        assertThat(gateway.request("", "d", DEPOSIT).getNow(null).reply().getCode())
            .isEqualTo(ResultCode.OVERLOADED);
        own.abort();
        gateway.abort();
      }
    }
  }

  private List<CompletableFuture<CommandResult>> send(Command command, int count) {
    var calls = Stream.generate(() -> client.requestIdempotent(command)).limit(count).toList();
    clock.advance(Duration.ofMillis(CallBatcher.HOLD_MILLIS_MAX));
    return calls;
  }

  private static Stream<CommandResult.Kind> kinds(List<CompletableFuture<CommandResult>> calls) {
    return calls.stream().map(call -> call.getNow(null).kind());
  }
}
