package io.rialto.node.ingress.reads;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.rialto.node.archive.Archive;
import io.rialto.node.ingress.Failures;
import io.rialto.node.ingress.adapter.MachineAdapter;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.auth.Identity;
import io.rialto.node.ingress.auth.StreamLogin;
import io.rialto.node.ingress.policy.LargeReplies;
import io.rialto.node.machine.chassis.AppliedMark;
import io.rialto.node.machine.chassis.ClusterLife;
import io.rialto.node.ops.Limits;
import io.rialto.node.ops.NodeClock;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.proto.cluster.BarrierReply;
import io.rialto.proto.shape.CommandShape;
import io.rialto.proto.shape.SymbolRules;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.LatestQuote;
import io.rialto.proto.trading.PriceHistoryRequest;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import io.rialto.proto.trading.ResultCode;
import io.rialto.proto.trading.SummariesRequest;
import io.rialto.proto.trading.Summary;
import io.rialto.proto.trading.SummaryReply;
import io.rialto.proto.trading.SummaryRequest;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads of accounts, and queries. A strict read waits until an entry that was submitted after it
 * arrived has been applied here; all that wait share one. The engine's own linearizable reads are
 * not used: they have been seen to return stale values from a leader that was cut off.
 */
public final class Reads {
  private static final Logger LOG = LoggerFactory.getLogger(Reads.class);

  private final ReplicatedMachine machine;
  private final MachineAdapter adapter;
  private final Sequencer sequencer;
  private final Supplier<CompletableFuture<BarrierReply>> leaderBarrier;
  private final ReadThreads threads;
  private final Queries queries;
  private final Semaphore waiting = new Semaphore(Limits.READS_WAITING_MAX);

  public Reads(
      ReplicatedMachine machine,
      MachineAdapter adapter,
      Sequencer sequencer,
      Supplier<CompletableFuture<BarrierReply>> leaderBarrier,
      ReadThreads threads,
      QueryThreads queries,
      Archive archive) {
    this.queries = new Queries(machine, adapter, queries, archive, sequencer.answered().calls());
    this.machine = machine;
    this.adapter = adapter;
    this.sequencer = sequencer;
    this.leaderBarrier = leaderBarrier;
    this.threads = threads;
  }

  public void summary(SummaryRequest request, ServerCallStreamObserver<SummaryReply> out) {
    out.setOnCancelHandler(() -> LOG.debug("a reader hung up"));
    Optional<String> fault = CommandShape.checkUser(request.getUser());
    CompletableFuture<Void> reached =
        fault.isPresent()
            ? refused(Refusal.invalid(fault.get()))
            : reach(request.getConsistency(), request.getMinLogIndex());
    Identity identity = Authentication.identity();
    ReadCaller caller = ReadCaller.current();
    answerWhen(
        threads.point(caller, reached, () -> answer(request.getUser(), identity, caller, out)),
        SummaryReply.getDefaultInstance(),
        out);
  }

  public void summaries(SummariesRequest request, ServerCallStreamObserver<SummaryReply> out) {
    Readiness readiness =
        new Readiness(
            out, new StreamLogin(machine, Authentication.identity(), NodeClock.SYSTEM)::revocation);
    Identity identity = Authentication.identity();
    answerWhen(
        threads.scan(
            ReadCaller.current(),
            reach(request.getConsistency(), request.getMinLogIndex()),
            () -> scan(identity, readiness, out)),
        SummaryReply.getDefaultInstance(),
        out);
  }

  /** From this node's state at once, like a watch. */
  public void priceHistory(PriceHistoryRequest request, ServerCallStreamObserver<LatestQuote> out) {
    out.setOnCancelHandler(() -> LOG.debug("a reader hung up"));
    Identity identity = Authentication.identity();
    CompletableFuture<Void> checked =
        SymbolRules.EXCHANGE
            .check(request.getSymbol())
            .map(fault -> refused(Refusal.invalid(fault)))
            .orElseGet(() -> CompletableFuture.completedFuture(null));
    threads
        .point(ReadCaller.current(), checked, () -> tellPrices(request.getSymbol(), identity, out))
        .exceptionally(
            failure -> {
              out.onError(Failures.status(failure).asException());
              return null;
            });
  }

  private void tellPrices(
      String symbol, Identity identity, ServerCallStreamObserver<LatestQuote> out) {
    try (StateView view = machine.view()) {
      require(identity.in(view).refusal());
      adapter.priceHistory(view, symbol.toUpperCase(Locale.ROOT)).forEach(out::onNext);
    }
    out.onCompleted();
  }

  public void query(QueryRequest request, ServerCallStreamObserver<QueryReply> out) {
    out.setOnCancelHandler(() -> LOG.debug("a reader hung up"));
    answerWhen(
        queries
            .answer(request, () -> reach(request.getConsistency(), request.getMinLogIndex()))
            .thenAccept(
                reply -> {
                  out.onNext(reply);
                  out.onCompleted();
                }),
        QueryReply.getDefaultInstance(),
        out);
  }

  /** The node stops. */
  public void endWaits() {
    queries.close();
  }

  /** Turns a read's failure into its reply, or into the call's status if it has none. */
  private <R extends Message> void answerWhen(
      CompletableFuture<Void> read, R kind, ServerCallStreamObserver<R> out) {
    read.whenComplete(
        (ignored, failure) -> {
          if (failure == null) {
            return;
          }
          Refusal refusal = Failures.refusal(failure);
          if (refusal == null) {
            LOG.warn("a read failed", failure);
            out.onError(Failures.status(failure).asException());
          } else {
            out.onNext(Replies.refusedRead(kind, refusal, machine.standing().clusterLife()));
            out.onCompleted();
          }
        });
  }

  /**
   * Completes when the state here holds everything that was acknowledged before this call. Fails
   * with {@link RefusedException} unless this node leads, and while hashes are in dispute.
   */
  public CompletableFuture<Void> whenCurrent() {
    return unlessDisputed(this::afterBarrier);
  }

  /** The same, also during a dispute: operators must be able to log in to end it. */
  public CompletableFuture<Void> afterBarrier() {
    return bounded(sequencer::barrier);
  }

  /** The first check saves a log entry; the second sees a dispute that the barrier has brought. */
  private CompletableFuture<Void> unlessDisputed(Supplier<CompletableFuture<Void>> barrier) {
    return undisputed().thenCompose(none -> barrier.get()).thenCompose(reached -> undisputed());
  }

  private CompletableFuture<Void> undisputed() {
    return machine
        .dispute()
        .map(dispute -> refused(Refusal.disputed(dispute)))
        .orElseGet(() -> CompletableFuture.completedFuture(null));
  }

  /** Completes when the state here is what the consistency asks for. */
  private CompletableFuture<Void> reach(Consistency consistency, long minLogIndex) {
    return switch (consistency) {
      case STRICT ->
          machine.isReadReplica() ? unlessDisputed(this::whenBehindBarrier) : whenCurrent();
      case SESSION -> whenSeen(minLogIndex);
      case STALE -> CompletableFuture.completedFuture(null);
      case UNRECOGNIZED -> refused(Refusal.invalid("the consistency is not known"));
    };
  }

  /** A log index of another cluster incarnation says nothing about this node's state. */
  private CompletableFuture<Void> whenBehindBarrier() {
    return bounded(
        () ->
            leaderBarrier
                .get()
                .thenCompose(
                    barrier ->
                        barrier.getClusterLife() == machine.standing().clusterLife()
                            ? machine
                                .whenApplied(barrier.getLogIndex())
                                .orTimeout(Limits.READ_WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)
                            : refused(
                                Refusal.unavailable(
                                    "this read replica has not caught up with the leader"))));
  }

  private CompletableFuture<Void> whenSeen(long index) {
    return isInLog(index)
        .thenCompose(
            isInLog ->
                isInLog
                    ? CompletableFuture.completedFuture(null)
                    : refused(
                        Refusal.unavailable(
                            "log index "
                                + index
                                + " is not in this log: it was seen before the cluster was"
                                + " recreated or restored")));
  }

  /**
   * Completes when this node has applied what a client has seen. A leader has applied all that any
   * client can have seen in this life of the cluster, so one that knows more knows it of another:
   * then it completes with false.
   */
  public CompletableFuture<Boolean> isInLog(long index) {
    return !sequencer.leading() || index <= appliedIndex()
        ? whenApplied(index).thenApply(applied -> true)
        : afterBarrier().thenApply(applied -> index <= appliedIndex());
  }

  private long appliedIndex() {
    return machine.standing().applied().index();
  }

  /** Completes when this node has applied the index; fails if that takes too long. */
  public CompletableFuture<Void> whenApplied(long index) {
    if (index < 0) {
      return refused(Refusal.invalid("log index " + Long.toUnsignedString(index)));
    }
    return bounded(
        () -> {
          CompletableFuture<Void> applied = machine.whenApplied(index);
          // A caller who hangs up frees the place, or one caller could hold them all.
          if (!applied.isDone()) {
            Context.current()
                .addListener(
                    ended -> applied.completeExceptionally(new TimeoutException()), Runnable::run);
          }
          // Its failure also makes the machine forget that somebody waits.
          return applied.orTimeout(Limits.READ_WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS);
        });
  }

  private CompletableFuture<Void> bounded(Supplier<CompletableFuture<Void>> wait) {
    if (!waiting.tryAcquire()) {
      return refused(Refusal.overloaded(Limits.READS_WAITING_MAX + " reads wait on this node"));
    }
    return wait.get().whenComplete((ignored, failure) -> waiting.release());
  }

  private static CompletableFuture<Void> refused(Refusal refusal) {
    return CompletableFuture.failedFuture(new RefusedException(refusal));
  }

  /** Whether a caller may read is judged by the state that is read. */
  public static void require(Refusal refusal) {
    if (refusal != null) {
      throw new CompletionException(new RefusedException(refusal));
    }
  }

  private void answer(
      String user,
      Identity identity,
      ReadCaller caller,
      ServerCallStreamObserver<SummaryReply> out) {
    // Only the user counts: a retry may ask for another log index.
    require(
        LargeReplies.refusalBeforeRun(
            caller.call(), SummaryRequest.newBuilder().setUser(user).build()));
    try (StateView view = machine.view()) {
      require(identity.in(view).mayRead(user));
      Summary summary = adapter.summary(view, user).orElse(null);
      SummaryReply.Builder reply = marked(view.applied(), ClusterLife.idIn(view));
      if (summary == null) {
        reply.setCode(ResultCode.UNKNOWN_USER).setMessage("there is no user " + user);
      } else {
        reply.setSummary(summary).setEventCursor(adapter.eventCursor(view));
        reply.addAllMissingPrices(adapter.missingPrices(view, user));
      }
      out.onNext(reply.build());
    }
    out.onCompleted();
  }

  private void scan(
      Identity identity, Readiness readiness, ServerCallStreamObserver<SummaryReply> out) {
    try (StateView view = machine.view()) {
      require(identity.in(view).mayReadAll());
      SummariesScan scan = new SummariesScan(view, readiness, out);
      adapter.users(view, scan::visit);
      scan.finish();
    }
  }

  private static SummaryReply.Builder marked(AppliedMark mark, long clusterLife) {
    return SummaryReply.newBuilder()
        .setCode(ResultCode.OK)
        .setLogIndex(mark.index())
        .setTerm(mark.term())
        .setLogTimeMillis(mark.logTimeMillis())
        .setClusterLife(clusterLife);
  }

  /** One walk over all users, at one log index. */
  private final class SummariesScan {
    private final StateView view;
    private final SummaryReply.Builder reply;
    private final Readiness readiness;
    private final ServerCallStreamObserver<SummaryReply> out;
    private boolean anyUser;
    private boolean stopped;

    SummariesScan(StateView view, Readiness readiness, ServerCallStreamObserver<SummaryReply> out) {
      this.view = view;
      this.reply =
          marked(view.applied(), ClusterLife.idIn(view)).setEventCursor(adapter.eventCursor(view));
      this.readiness = readiness;
      this.out = out;
    }

    boolean visit(String user) {
      stopped = !readiness.await();
      if (!stopped) {
        anyUser = true;
        Summary summary = adapter.summary(view, user).orElseThrow();
        out.onNext(reply.setSummary(summary).build());
      }
      return !stopped;
    }

    void finish() {
      if (stopped) {
        out.onError(Readiness.stalled().asException());
        return;
      }
      if (!anyUser) {
        out.onNext(reply.build());
      }
      out.onCompleted();
    }
  }
}
