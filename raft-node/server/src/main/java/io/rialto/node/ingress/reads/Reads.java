package io.rialto.node.ingress.reads;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Identity;
import io.rialto.node.application.ApplicationAdapter;
import io.rialto.node.application.StateReads;
import io.rialto.node.archive.Archive;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.auth.Authentication;
import io.rialto.node.ingress.auth.StreamLogin;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.ingress.call.IngressLimits;
import io.rialto.node.ingress.call.LargeReplies;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.StateView;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.Replies;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.proto.cluster.BarrierReply;
import io.rialto.proto.trading.Consistency;
import io.rialto.proto.trading.QueryReply;
import io.rialto.proto.trading.QueryRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries, and the reads of the application's own methods. A strict read waits until an entry that
 * was submitted after it arrived has been applied here; all that wait share one. The engine's own
 * linearizable reads are not used: they have been seen to return stale values from a leader that
 * was cut off.
 */
public final class Reads implements StateReads {
  private static final Logger LOG = LoggerFactory.getLogger(Reads.class);

  private final ReplicatedMachine machine;
  private final Sequencer sequencer;
  private final Supplier<CompletableFuture<BarrierReply>> leaderBarrier;
  private final ReadThreads threads;
  private final Queries queries;
  private final Semaphore waiting = new Semaphore(IngressLimits.READS_WAITING_MAX);

  public Reads(
      ReplicatedMachine machine,
      ApplicationAdapter adapter,
      Sequencer sequencer,
      Supplier<CompletableFuture<BarrierReply>> leaderBarrier,
      ReadThreads threads,
      QueryThreads queries,
      Archive archive) {
    this.queries = new Queries(machine, adapter, queries, archive, sequencer.answered().calls());
    this.machine = machine;
    this.sequencer = sequencer;
    this.leaderBarrier = leaderBarrier;
    this.threads = threads;
  }

  @Override
  public <R extends Message> void lookUp(
      Freshness freshness, MessageLite subject, R kind, StreamObserver<R> out, Read<R> read) {
    ignoreHangUp(out);
    Identity identity = Authentication.identity();
    ReadCaller caller = ReadCaller.current();
    Runnable answer =
        () -> {
          require(LargeReplies.refusalBeforeRun(caller.call(), subject));
          try (StateView view = machine.view()) {
            read.run(
                view,
                identity.in(view),
                reply -> {
                  out.onNext(reply);
                  return true;
                });
          }
          out.onCompleted();
        };
    answerWhen(threads.point(caller, reach(freshness), answer), kind, out);
  }

  @Override
  public <R extends Message> void scan(
      Freshness freshness, R kind, StreamObserver<R> out, Read<R> read) {
    Identity identity = Authentication.identity();
    Readiness readiness =
        new Readiness(
            (ServerCallStreamObserver<R>) out,
            new StreamLogin(machine, identity, NodeClock.SYSTEM)::revocation);
    Runnable answer =
        () -> {
          PacedReplies<R> replies = new PacedReplies<>(readiness, out);
          try (StateView view = machine.view()) {
            read.run(view, identity.in(view), replies::send);
          }
          replies.finish();
        };
    answerWhen(threads.scan(ReadCaller.current(), reach(freshness), answer), kind, out);
  }

  @Override
  public <R extends Message> void refuse(Refusal refusal, R kind, StreamObserver<R> out) {
    ignoreHangUp(out);
    answerWhen(refused(refusal), kind, out);
  }

  private static void ignoreHangUp(StreamObserver<?> out) {
    ((ServerCallStreamObserver<?>) out).setOnCancelHandler(() -> LOG.debug("a reader hung up"));
  }

  public void query(QueryRequest request, ServerCallStreamObserver<QueryReply> out) {
    ignoreHangUp(out);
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
      CompletableFuture<Void> read, R kind, StreamObserver<R> out) {
    read.whenComplete(
        (ignored, failure) -> {
          if (failure == null) {
            return;
          }
          Refusal refusal = Failures.refusal(failure);
          if (refusal == null) {
            LOG.warn("a read failed", failure);
          }
          if (refusal == null || kind.getDescriptorForType().findFieldByName("code") == null) {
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

  private CompletableFuture<Void> reach(Freshness freshness) {
    return reach(freshness.consistency(), freshness.minLogIndex());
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
                                .orTimeout(
                                    IngressLimits.READ_WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)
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
          return applied.orTimeout(IngressLimits.READ_WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS);
        });
  }

  private CompletableFuture<Void> bounded(Supplier<CompletableFuture<Void>> wait) {
    if (!waiting.tryAcquire()) {
      return refused(
          Refusal.overloaded(IngressLimits.READS_WAITING_MAX + " reads wait on this node"));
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

  /** The replies of one scan, each sent when its caller can take it. */
  private static final class PacedReplies<R> {
    private final Readiness readiness;
    private final StreamObserver<R> out;
    private boolean isStopped;

    PacedReplies(Readiness readiness, StreamObserver<R> out) {
      this.readiness = readiness;
      this.out = out;
    }

    boolean send(R reply) {
      isStopped = isStopped || !readiness.await();
      if (!isStopped) {
        out.onNext(reply);
      }
      return !isStopped;
    }

    void finish() {
      if (isStopped) {
        out.onError(Readiness.stalled().asException());
      } else {
        out.onCompleted();
      }
    }
  }
}
