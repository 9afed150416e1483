package io.rialto.node.ingress.policy;

import static io.rialto.node.ingress.TestNode.PATIENCE;
import static io.rialto.node.ingress.TestNode.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.rialto.node.ingress.TestNode;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.proto.access.Role;
import io.rialto.proto.batch.BatchedRequest;
import io.rialto.proto.batch.BatchedResult;
import io.rialto.proto.batch.BatchesGrpc;
import io.rialto.proto.batch.CallBatch;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.ExecuteRequest;
import io.rialto.proto.trading.Reply;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import io.rialto.proto.trading.TradingGrpc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A call in a batch gets what it would get alone. */
@Tag("full")
class BatchesTest {
  private static TestNode node;
  private static Callers callers;
  private static String alice;

  @BeforeAll
  static void start() {
    node = new TestNode();
    callers = new Callers(node.channel);
    callers.user("alice", Role.TRADER);
    alice = callers.token("alice");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void eachCallHasTheRightsOfItsOwnTokenAndNotOfTheBatch() throws Exception {
    List<BatchedResult> results =
        run(
            callers.root,
            List.of(
                deposit(alice, "alice", ""),
                deposit(alice, "bob", ""),
                deposit("", "alice", ""),
                deposit("fäke\n", "alice", ""),
                read("bob")));

    List<ResultCode> codes = new ArrayList<>();
    for (BatchedResult result : results.subList(0, 4)) {
      assertThat(result.hasReply()).isTrue();
      codes.add(Reply.parseFrom(result.getReply()).getCode());
    }
    assertThat(codes)
        .containsExactly(
            ResultCode.OK,
            ResultCode.PERMISSION_DENIED,
            ResultCode.NOT_LOGGED_IN,
            ResultCode.NOT_LOGGED_IN);
    assertThat(SummaryReply.parseFrom(results.get(4).getReply()).getCode())
        .isEqualTo(ResultCode.PERMISSION_DENIED);
  }

  @Test
  void aMalformedOrOversizedCallFailsAlone() throws Exception {
    BatchedRequest good = deposit(alice, "alice", "");
    List<BatchedResult> results =
        run(
            callers.nobody,
            List.of(
                good.toBuilder().setRequest(ByteString.copyFrom(new byte[] {-1})).build(),
                read("a".repeat(20_000)),
                good));

    assertThat(results.get(0).getStatus()).isEqualTo(Status.Code.INVALID_ARGUMENT.value());
    assertThat(SummaryReply.parseFrom(results.get(1).getReply()).getMessage())
        .contains("over the limit");
    assertThat(Reply.parseFrom(results.get(2).getReply()).getAmountCents()).isEqualTo(1);
  }

  @Test
  void anInvalidBatchStartsNoCall() throws Exception {
    BatchedRequest once = deposit(alice, "alice", "once");
    for (List<BatchedRequest> calls :
        List.of(
            List.<BatchedRequest>of(),
            Collections.nCopies(IngressLimits.BATCHED_CALLS_MAX + 1, once),
            List.of(once, read("a".repeat(70_000))),
            List.of(
                once, call(BatchesGrpc.getRunMethod(), alice, CallBatch.getDefaultInstance())))) {
      assertThatThrownBy(() -> run(callers.nobody, calls))
          .hasMessageStartingWith("INVALID_ARGUMENT");
    }

    List<BatchedResult> twice = run(callers.nobody, List.of(once, once));
    assertThat(Reply.parseFrom(twice.get(0).getReply()).getDuplicate()).isFalse();
    assertThat(Reply.parseFrom(twice.get(1).getReply()).getDuplicate()).isTrue();
  }

  @Test
  void callsCountAgainstTheirUsersLimitUntilTheBatchIsCancelled() throws Exception {
    callers.user("gus", Role.TRADER);
    String gus = callers.token("gus");
    SummaryRequest own = SummaryRequest.newBuilder().setUser("gus").build();
    BatchedRequest waiting = call(TradingGrpc.getSummaryMethod(), gus, own);
    BatchedRequest stale =
        call(
            TradingGrpc.getSummaryMethod(),
            gus,
            own.toBuilder().setConsistency(Consistency.STALE).build());

    Callable<ResultCode> probe =
        () ->
            SummaryReply.parseFrom(run(callers.nobody, List.of(stale)).get(0).getReply()).getCode();
    CallBatch full =
        CallBatch.newBuilder()
            .addAllCalls(Collections.nCopies(IngressLimits.BATCHED_CALLS_MAX, waiting))
            .build();

    node.machine.hold();
    try (Context.CancellableContext context = Context.current().withCancellation()) {
      await()
          .atMost(PATIENCE)
          .until(
              () -> {
                context.run(() -> BatchesGrpc.newStub(callers.nobody).run(full, new Ignored()));
                return probe.call() == ResultCode.OVERLOADED;
              });

      context.cancel(null);
      await().atMost(PATIENCE).until(probe, ResultCode.UNKNOWN_USER::equals);
    } finally {
      node.machine.release();
    }
  }

  @Test
  void resultsShareMessagesOnlyIfTheBatchAcceptsThat() {
    List<BatchedRequest> refused = Collections.nCopies(3, deposit(alice, "bob", ""));
    CallBatch accepting = CallBatch.newBuilder().addAllCalls(refused).setAcceptsMore(true).build();

    assertThat(run(callers.nobody, refused))
        .extracting(BatchedResult::getMoreCount)
        .containsExactly(0, 0, 0);
    assertThat(
            BatchesGrpc.newBlockingStub(callers.nobody).withDeadlineAfter(PATIENCE).run(accepting))
        .toIterable()
        .singleElement()
        .extracting(first -> first.getMoreList().stream().map(BatchedResult::getPosition).toList())
        .isEqualTo(List.of(1, 2));
  }

  @Test
  void onlyACallerWithoutALimitIsToldOfRoom() {
    callers.user("ida", Role.ADMINISTRATOR);

    assertThat(
            run(
                callers.nobody,
                List.of(deposit(alice, "alice", ""), deposit(callers.token("ida"), "ida", ""))))
        .extracting(BatchedResult::getHasRoom)
        .containsExactly(false, true);
  }

  @Test
  void commandsCountAgainstTheirUsersLimitUntilTheBatchIsCancelled() throws Exception {
    callers.user("hal", Role.TRADER);
    String hal = callers.token("hal");
    // It needs a slot, but not the log.
    List<BatchedRequest> denied = List.of(deposit(hal, "bob", ""));
    Callable<ResultCode> probe =
        () -> Reply.parseFrom(run(callers.nobody, denied).get(0).getReply()).getCode();
    CallBatch full =
        CallBatch.newBuilder()
            .addAllCalls(
                Collections.nCopies(IngressLimits.BATCHED_CALLS_MAX, deposit(hal, "hal", "")))
            .build();
    int limit = PolicyTable.of(TradingGrpc.getExecuteMethod()).callsPerCallerMax();

    node.machine.hold();
    try (Context.CancellableContext context = Context.current().withCancellation()) {
      for (int sent = 0; sent < limit; sent += full.getCallsCount()) {
        context.run(() -> BatchesGrpc.newStub(callers.nobody).run(full, new Ignored()));
      }
      await()
          .atMost(PATIENCE)
          .until(
              () -> {
                // A probe may have taken the slot of one of them.
                context.run(() -> BatchesGrpc.newStub(callers.nobody).run(full, new Ignored()));
                return probe.call() == ResultCode.OVERLOADED;
              });
      context.cancel(null);
      await().atMost(PATIENCE).until(probe, ResultCode.PERMISSION_DENIED::equals);
    } finally {
      node.machine.release();
    }
  }

  @Test
  void aCallThatWaitsForAPriceHoldsUpNoOtherUsersResult() throws Exception {
    run(callers.nobody, List.of(deposit(alice, "alice", "")));
    callers.user("dora", Role.TRADER);
    BatchedRequest quote =
        call(
            TradingGrpc.getExecuteMethod(),
            alice,
            ExecuteRequest.newBuilder().setCommand(TestNode.quote("alice", "SLO")).build());
    CallBatch batch =
        CallBatch.newBuilder()
            .addCalls(quote)
            .addCalls(deposit(callers.token("dora"), "dora", ""))
            .build();
    node.proxy.hold("SLO");

    Iterator<BatchedResult> results =
        BatchesGrpc.newBlockingStub(callers.nobody).withDeadlineAfter(PATIENCE).run(batch);
    BatchedResult first = results.next();
    node.proxy.release("SLO");

    assertThat(first.getPosition()).isEqualTo(1);
    assertThat(Reply.parseFrom(first.getReply()).getCode()).isEqualTo(ResultCode.OK);
    assertThat(Reply.parseFrom(results.next().getReply()).getCode()).isEqualTo(ResultCode.OK);
  }

  private static final class Ignored implements StreamObserver<BatchedResult> {
    @Override
    public void onNext(BatchedResult result) {}

    @Override
    public void onError(Throwable cancelled) {}

    @Override
    public void onCompleted() {}
  }

  private static BatchedRequest deposit(String token, String user, String id) {
    return call(
        TradingGrpc.getExecuteMethod(),
        token,
        ExecuteRequest.newBuilder().setRequestId(id).setCommand(add(user, 1)).build());
  }

  private static BatchedRequest read(String user) {
    return call(
        TradingGrpc.getSummaryMethod(), alice, SummaryRequest.newBuilder().setUser(user).build());
  }

  private static BatchedRequest call(
      MethodDescriptor<?, ?> method, String token, MessageLite request) {
    return BatchedRequest.newBuilder()
        .setMethod(method.getFullMethodName())
        .setToken(token)
        .setRequest(request.toByteString())
        .build();
  }

  private static List<BatchedResult> run(Channel channel, List<BatchedRequest> calls) {
    List<BatchedResult> results = new ArrayList<>();
    BatchesGrpc.newBlockingStub(channel)
        .withDeadlineAfter(PATIENCE)
        .run(CallBatch.newBuilder().addAllCalls(calls).build())
        .forEachRemaining(results::add);
    results.sort(Comparator.comparingInt(BatchedResult::getPosition));
    return results;
  }
}
