package io.rialto.client.sdk;

import static io.rialto.client.sdk.CommandResult.Kind.DONE;
import static io.rialto.client.sdk.CommandResult.Kind.RETRY;
import static org.assertj.core.api.Assertions.assertThat;

import io.rialto.proto.calls.CancelOrderRequest;
import io.rialto.proto.calls.MakeTransferRequest;
import io.rialto.proto.calls.PlaceOrderRequest;
import io.rialto.proto.shape.Throttling;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls without a session under a tier's rate limits. */
class ThrottleTest {
  private static final Reply OK = Reply.getDefaultInstance();
  private static final Command ORDER =
      Commands.call("alice", PlaceOrderRequest.newBuilder().setClientId("o").build());
  private static final Command CANCEL =
      Commands.call("alice", CancelOrderRequest.getDefaultInstance());

  /** From an accepted command to its reply. */
  private static final int COMMIT_MILLIS = 10;

  private final HoldingNode leader = new HoldingNode("n1:1");
  private final VirtualClients clock = new VirtualClients(leader);
  private final ClientOptions options = ClientOptions.of(List.of("n1:1"));
  private RialtoClient client;
  private double tokens;

  @BeforeEach
  void connect() {
    clock.hold();
    client = clock.connect(options.withToken("key"));
  }

  private static Reply overLimit(String rate, long retryAfterMillis) {
    return Reply.newBuilder()
        .setCode(ResultCode.OVERLOADED)
        .setMessage(Throttling.TIER + rate)
        .setRetryAfterMillis((int) retryAfterMillis)
        .build();
  }

  /** Plays a leader with a token bucket that starts empty, for at most a minute. */
  private void serve(int perSecond, BooleanSupplier isOver) {
    for (int millis = 0; millis < 60_000 && !isOver.getAsBoolean(); millis++) {
      for (int held = leader.commands.size(); held > 0; held--) {
        Consumer<Reply> caller = leader.commands.remove();
        if (tokens >= 1) {
          tokens--;
          clock.schedule(COMMIT_MILLIS, () -> caller.accept(OK));
        } else {
          long wait = (long) Math.ceil((1 - tokens) * 1_000 / perSecond);
          caller.accept(overLimit(perSecond + " commands a second", wait));
        }
      }
      clock.advance(Duration.ofMillis(1));
      tokens = Math.min(perSecond, tokens + perSecond / 1_000.0);
    }
  }

  private List<CompletableFuture<CommandResult>> send(Command command, int count) {
    return IntStream.range(0, count).mapToObj(each -> client.requestIdempotent(command)).toList();
  }

  private static BooleanSupplier areDone(List<CompletableFuture<CommandResult>> calls) {
    return () -> calls.stream().allMatch(CompletableFuture::isDone);
  }

  @Test
  void theOldestCallGoesFirstAndEachTakesFewAttempts() {
    var calls = send(ORDER, 50);
    List<Integer> finished = new ArrayList<>();
    for (int at = 0; at < calls.size(); at++) {
      int number = at;
      var unused = calls.get(at).thenRun(() -> finished.add(number));
    }

    serve(10, areDone(calls));

    assertThat(finished).hasSize(50).isSorted();
    assertThat(calls).allMatch(call -> call.join().kind() == DONE && call.join().attempts() <= 3);
  }

  @Test
  void aHighLimitIsUsedAlthoughEachReplyTakesLongerThanAToken() {
    var calls = send(ORDER, 2_000);

    serve(1_000, areDone(calls));

    assertThat(calls).allMatch(call -> call.join().kind() == DONE);
    assertThat(clock.elapsed()).isLessThan(Duration.ofMillis(2_200));
  }

  static List<Command> ordersAndTransfers() {
    return List.of(ORDER, Commands.call("alice", MakeTransferRequest.getDefaultInstance()));
  }

  @ParameterizedTest
  @MethodSource("ordersAndTransfers")
  void aCancelDoesNotWaitBehindAllOtherCalls(Command other) {
    var others = send(other, 100);
    serve(10, others.get(5)::isDone);

    var cancel = client.requestIdempotent(CANCEL);
    serve(10, cancel::isDone);

    assertThat(cancel.join().kind()).isEqualTo(DONE);
    assertThat(others.get(8)).isNotDone();
  }

  @Test
  void aCallThatNeverGetsItsTurnEndsWithTheLimit() {
    var calls = send(ORDER, 600);

    serve(1, areDone(calls));

    CommandResult last = calls.get(599).join();
    assertThat(last.attempts()).isZero();
    assertThat(last.kind()).isEqualTo(RETRY);
    assertThat(last.reply().getMessage()).isEqualTo("your tier allows 1 commands a second");
  }

  @Test
  void anOrderThatWaitsForItsPriceHoldsUpNobody() {
    send(ORDER, 3);
    leader.answerAll(overLimit("10 commands a second", 100));
    clock.advance(Duration.ofMillis(200));
    assertThat(leader.commands).hasSize(1);

    clock.advance(Duration.ofMillis(600));

    assertThat(leader.commands).hasSize(2);
  }

  @Test
  void aLimitOnLookupsHoldsOnlyTheCallsThatItHasRefused() {
    send(ORDER, 3);
    leader.answerAll(overLimit("6 quote lookups a minute", 10_000));

    send(CANCEL, 1);
    send(ORDER, 1);
    assertThat(leader.commands).hasSize(2);
    leader.answerAll(OK);

    clock.advance(Duration.ofMillis(9_900));
    assertThat(leader.commands).isEmpty();
    while (leader.commands.isEmpty()) {
      clock.advance(Duration.ofMillis(10));
    }
    assertThat(leader.commands).hasSize(1);
  }

  @Test
  void oneLoginsLimitPausesNeitherAnotherLoginNorARelay() {
    GatewayClient gateway = new GatewayClient(options, 10, clock.wires(options));
    Reply limit = overLimit("1 command a second", 1_000);
    var paused = gateway.requestIdempotent("alice", ORDER);
    leader.answerAll(limit);

    var other = gateway.requestIdempotent("bob", ORDER);
    leader.answerAll(OK);
    var relayed =
        gateway.relay(Duration.ofSeconds(8), () -> false).requestIdempotent("alice", ORDER);
    leader.answerAll(limit);

    assertThat(paused).isNotDone();
    assertThat(other.getNow(null).kind()).isEqualTo(DONE);
    assertThat(relayed.getNow(null).reply()).isEqualTo(limit);
  }

  @Test
  void closingEndsThePausedCallsAsRetry() {
    var calls = send(ORDER, 3);
    leader.answerAll(overLimit("1 command a second", 1_000));

    client.abort();

    assertThat(calls).allMatch(call -> call.getNow(null).kind() == RETRY);
  }
}
