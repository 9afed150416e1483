package io.rialto.node.ingress.reads;

import io.grpc.Context;
import io.grpc.Deadline;
import io.rialto.machine.Rejection;
import io.rialto.machine.plugin.Contract;
import io.rialto.node.access.Identity;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.application.AskedQuery;
import io.rialto.node.application.Prefetched;
import io.rialto.node.archive.Archive;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.ingress.call.LargeReplies;
import io.rialto.node.machine.chassis.Answer;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Outcome;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.CallFigures;
import io.rialto.node.sequencer.LargeRequests;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.Replies;
import io.rialto.proto.shape.MachineCalls;
import io.rialto.proto.shape.SchemaFingerprint;
import io.rialto.proto.shape.ShapeLimits;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.MachineCall;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.ResultCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Answers the state machine's queries. One that waits needs no further barrier when it is woken:
 * any state between its barrier and its reply is linearizable. Thread-safe.
 */
final class Queries {
  /** Leaves time to notice that a query is overdue, and for the rejection to arrive. */
  private static final long DEADLINE_MARGIN_MILLIS = 300;

  private final ReplicatedMachine machine;
  private final ApplicationAdapter adapter;
  private final QueryThreads threads;
  private final Archive archive;
  private final CallFigures figures;
  private final boolean isCustom;
  private final WaitingQueries waiting = new WaitingQueries();
  private final LargeRequests large = new LargeRequests();

  Queries(
      ReplicatedMachine machine,
      ApplicationAdapter adapter,
      QueryThreads threads,
      Archive archive,
      CallFigures figures) {
    this.figures = figures;
    this.machine = machine;
    this.adapter = adapter;
    this.threads = threads;
    this.archive = archive;
    isCustom = !machine.blueprint().mark().equals(MachineMark.BUILT_IN);
    machine.onApplied(waiting::applied);
  }

  /**
   * To be called in the context of the query's call.
   *
   * @param reach waits until the state is as new as the query's consistency requires
   */
  CompletableFuture<QueryReply> answer(
      QueryRequest request, Supplier<CompletableFuture<Void>> reach) {
    long arrivedNanos = System.nanoTime();
    MachineCall call = request.getCall();
    Query query = new Query(request);
    String user = query.identity.caller().user();
    Executor inCall = Context.current().fixedContextExecutor(Runnable::run);
    boolean fits = large.add(user, call);
    return CompletableFuture.completedFuture(null)
        .thenCompose(
            now -> {
              Reads.require(
                  MachineCalls.check(call, ShapeLimits.LARGE_CALL_BYTES_MAX)
                      .or(() -> SchemaFingerprint.check(request.getSchemaFingerprint()))
                      .map(Refusal::invalid)
                      .orElse(null));
              Reads.require(
                  fits ? null : Refusal.overloaded("too many large queries wait on this node"));
              return adapter.whenDue(call, query.identity);
            })
        .thenAccept(prefetched -> query.prefetched = prefetched)
        .thenComposeAsync(due -> reach.get(), inCall)
        .thenCompose(reached -> query.run())
        .thenComposeAsync(query::holdIfAwaiting, inCall)
        .whenComplete(
            (reply, failure) -> {
              large.remove(user, call);
              ResultCode code = failure == null ? reply.getCode() : codeOf(failure);
              figures.answered(call.getType(), true, code, System.nanoTime() - arrivedNanos);
            });
  }

  private static ResultCode codeOf(Throwable failure) {
    Refusal refusal = Failures.refusal(failure);
    return refusal == null ? ResultCode.UNKNOWN_OUTCOME : refusal.code();
  }

  void close() {
    waiting.close();
  }

  private final class Query {
    private final QueryRequest request;
    private final Identity identity = Authentication.identity();
    private final ReadCaller caller = ReadCaller.current();
    private final Deadline deadline = caller.call().getDeadline();
    private final long waitMillis;
    private final Deadline endOfWait;
    private volatile long begunNanos;
    private volatile Prefetched prefetched = Prefetched.NOTHING;

    Query(QueryRequest request) {
      this.request = request;
      waitMillis =
          Math.min(
              Integer.toUnsignedLong(request.getWaitMillis()), ReadLimits.QUERY_WAIT_MILLIS_MAX);
      endOfWait = Deadline.after(waitMillis, TimeUnit.MILLISECONDS);
    }

    CompletableFuture<WaitingQueries.Run> run() {
      long limitMillis = limitMillis();
      return threads.run(
          caller, request.getCall(), limitMillis, this::ask, () -> overdue(limitMillis));
    }

    /**
     * A caller who gave up first would retry in vain. Trading's slow queries fill a cache, so there
     * a retry helps.
     */
    private long limitMillis() {
      if (deadline == null || !isCustom) {
        return ReadLimits.QUERY_MILLIS_MAX;
      }
      long leftMillis = deadline.timeRemaining(TimeUnit.MILLISECONDS) - DEADLINE_MARGIN_MILLIS;
      return Math.min(
          ReadLimits.QUERY_MILLIS_MAX,
          Math.max(ReadLimits.QUERY_MILLIS_SURE - waitMillis, leftMillis));
    }

    CompletableFuture<QueryReply> holdIfAwaiting(WaitingQueries.Run first) {
      if (first.awaited().isEmpty()) {
        return CompletableFuture.completedFuture(first.reply());
      }
      long holdNanos = endOfWait.timeRemaining(TimeUnit.NANOSECONDS);
      if (deadline != null) {
        // The last run must fit into the call, also if the query is slow.
        long leftNanos =
            deadline
                .offset(-DEADLINE_MARGIN_MILLIS, TimeUnit.MILLISECONDS)
                .timeRemaining(TimeUnit.NANOSECONDS);
        holdNanos = Math.min(holdNanos, leftNanos - 2 * (System.nanoTime() - begunNanos));
      }
      if (holdNanos <= 0) {
        return CompletableFuture.completedFuture(
            first.reply().toBuilder().setTimedOut(true).build());
      }
      CompletableFuture<Void> waitOver =
          new CompletableFuture<Void>().completeOnTimeout(null, holdNanos, TimeUnit.NANOSECONDS);
      return waiting.hold(
          first, identity.isAdministrator() ? null : identity.caller().user(), waitOver, this::run);
    }

    private WaitingQueries.Run ask() {
      caller.requirePresent();
      Reads.require(LargeReplies.refusalBeforeRun(caller.call(), request.getCall()));
      begunNanos = System.nanoTime();
      try (StateView view = machine.view()) {
        Identity asker = identity.in(view);
        Reads.require(asker.refusal());
        boolean isEmpty = view.applied().index() == 0 || MachineMark.in(view).version() == 0;
        Reads.require(isEmpty ? Refusal.unavailable("this node has no rows yet") : null);
        boolean isStrict = request.getConsistency() == Consistency.STRICT;
        // A dispute may have begun during the wait.
        Reads.require(isStrict ? machine.dispute().map(Refusal::disputed).orElse(null) : null);
        // In each run, since the jar may change while a query waits.
        Reads.require(adapter.schemaFault(request.getSchemaFingerprint(), view));
        AskedQuery query =
            new AskedQuery(request.getCall(), asker, view, isStrict, archive, prefetched);
        List<String> awaited = new ArrayList<>();
        QueryReply.Builder answer =
            waitMillis == 0 ? adapter.query(query) : adapter.query(query, awaited::addAll);
        return new WaitingQueries.Run(
            Replies.queryReply(answer, view.applied(), ClusterLife.idIn(view)),
            answer.getCode() == ResultCode.OK ? awaited : List.of());
      } catch (IllegalArgumentException e) {
        throw new CompletionException(new RefusedException(Refusal.invalid(e.getMessage())));
      }
    }

    /** A rejection, so that clients do not take the query to the next node. */
    private WaitingQueries.Run overdue(long limitMillis) {
      Standing now = machine.standing();
      String why =
          Contract.FAILURE
              + request.getCall().getType()
              + " has not returned within "
              + limitMillis
              + " ms; if it hangs, the node's log says where";
      QueryReply.Builder answer =
          Replies.envelope(Answer.rejected(Outcome.RULE_FAILED, why))
              .setReason(isCustom ? Rejection.MACHINE_FAILED : "");
      return new WaitingQueries.Run(
          Replies.queryReply(answer, now.applied(), now.clusterLife()), List.of());
    }
  }
}
