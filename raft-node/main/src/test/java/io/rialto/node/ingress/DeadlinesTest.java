package io.rialto.node.ingress;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static io.rialto.node.ingress.TestNode.quote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.log.LogEntry;
import io.rialto.proto.trading.Command;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.TradingGrpc;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each way in which a deadline reaches the leader ends a wait for the price of ABC in time. */
class DeadlinesTest {
  /** The cause follows. It is the proxy if the clock skips during a request for its status. */
  private static final String OWN = "no price of ABC: ";

  private static final String BEHIND =
      "it waited behind an earlier command of the same user: " + OWN;
  private static final int TIMEOUT_MILLIS = 20_000;

  private final Map<String, String> endpoints = new ConcurrentHashMap<>();
  private final TestClock clock = new TestClock();
  private final TestNode leader = new TestNode("n1", endpoints, clock);
  private TestNode follower;

  @BeforeEach
  void holdThePrice() {
    assertThat(leader.execute(add("alice", 100_00)).getCode()).isEqualTo(ResultCode.OK);
    leader.proxy.hold("ABC");
  }

  @AfterEach
  void stop() {
    if (follower != null) {
      follower.close();
    }
    leader.close();
    assertThat(leader.halts).isEmpty();
  }

  private Channel channel(boolean isForwarded) {
    if (!isForwarded) {
      return leader.channel;
    }
    // The leader does not know it, and so compares no clocks with it.
    follower = new TestNode("n2", new ConcurrentHashMap<>(endpoints));
    follower.machine.elect("n1", false);
    return follower.channel;
  }

  private static Channel withTimeout(Channel channel) {
    return ClientInterceptors.intercept(
        channel,
        new ClientInterceptor() {
          @Override
          public <Q, R> ClientCall<Q, R> interceptCall(
              MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return next.newCall(
                method, options.withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
          }
        });
  }

  private static ExecuteRequest.Builder request(String id, Command command) {
    return ExecuteRequest.newBuilder().setRequestId(id).setCommand(command);
  }

  private void passOnceAsked(long millis) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> leader.proxy.requestsFor("ABC") > 0);
    clock.skip(millis);
    assertThat(leader.execute(add("bob", 1)).getCode()).isEqualTo(ResultCode.OK);
  }

  private static void assertSentBack(Reply reply, String message) {
    assertThat(reply.getMessage()).startsWith(message);
    assertThat(reply.getCode()).isEqualTo(ResultCode.QUOTE_UNAVAILABLE);
    assertThat(reply.getRetryAfterMillis()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCallIsSentBackAndItsRepeatGetsThePriceOfTheSameLookup(boolean isForwarded)
      throws Exception {
    ExecuteRequest request = request("r", quote("alice", "ABC")).build();
    Future<Reply> first =
        TradingGrpc.newFutureStub(withTimeout(channel(isForwarded))).execute(request);
    passOnceAsked(TIMEOUT_MILLIS - 1_000);
    assertSentBack(first.get(), OWN);

    Future<Reply> repeat = leader.futures().execute(request);
    leader.proxy.release("ABC");
    assertThat(repeat.get().getCode()).isEqualTo(ResultCode.OK);
    assertThat(leader.proxy.requestsFor("ABC")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCallOfABatchHasTheBatchsDeadline(boolean isForwarded) throws Exception {
    CallBatch.Builder batch = CallBatch.newBuilder();
    batch
        .addCallsBuilder()
        .setMethod(TradingGrpc.getExecuteMethod().getFullMethodName())
        .setRequest(request("r", quote("alice", "ABC")).build().toByteString());
    Iterator<BatchedResult> results =
        BatchesGrpc.newBlockingStub(withTimeout(channel(isForwarded))).run(batch.build());
    passOnceAsked(TIMEOUT_MILLIS - 1_000);

    assertSentBack(Reply.parseFrom(results.next().getReply()), OWN);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theCommandsOfAStreamHaveItsDeadline(boolean isForwarded) {
    TestStream stream =
        new TestStream(withTimeout(channel(isForwarded)), leader.openStream().session);
    stream.send(stream.command(1, 0, quote("alice", "ABC")), stream.command(2, 1, add("alice", 1)));
    passOnceAsked(TIMEOUT_MILLIS - 1_000);

    assertSentBack(stream.reply(1), OWN);
    assertSentBack(stream.reply(2), BEHIND);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBatchOfCommandsHasItsOwnTimeout(boolean isForwarded) {
    TestStream stream = new TestStream(channel(isForwarded), leader.openStream().session);
    stream.sendWithin(TIMEOUT_MILLIS, stream.command(1, 0, quote("alice", "ABC")));
    passOnceAsked(TIMEOUT_MILLIS - 1_000);

    assertSentBack(stream.reply(1), OWN);
  }

  @Test
  void theLongestTimeoutIsNotTakenForANegativeOneAndStaysOutOfTheLog() {
    TestStream stream = leader.openStream();
    stream.sendWithin(-1, stream.command(1, 0, quote("alice", "ABC")));
    passOnceAsked(TIMEOUT_MILLIS);
    leader.proxy.release("ABC");

    assertThat(stream.reply(1).getCode()).isEqualTo(ResultCode.OK);
    assertThat(leader.machine.log())
        .flatExtracting(LogEntry::getOperationsList)
        .filteredOn(operation -> operation.hasSessionCommand())
        .extracting(operation -> operation.getSessionCommand())
        .containsExactly(stream.command(1, 0, quote("alice", "ABC")));
  }

  @Test
  void aRequestIsSentBackForThePriceBeforeItsTimestampGetsTooOld() throws Exception {
    Future<Reply> reply =
        leader
            .futures()
            .execute(request("r", quote("alice", "ABC")).setSentMillis(clock.millis()).build());
    passOnceAsked(24_000);

    assertSentBack(reply.get(), OWN);
  }
}
