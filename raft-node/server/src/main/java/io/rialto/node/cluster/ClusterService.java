package io.rialto.node.cluster;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.rialto.node.backup.service.BackupCalls;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.cluster.bootstrap.Bootstrap;
import io.rialto.node.cluster.move.MoveCalls;
import io.rialto.node.cluster.move.MovedStart;
import io.rialto.node.cluster.peers.LeaderStability;
import io.rialto.node.health.Health;
import io.rialto.node.health.HostReader;
import io.rialto.node.health.Problem;
import io.rialto.node.ingress.Ingress;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.raft.NotOpenException;
import io.rialto.node.raft.StateView;
import io.rialto.node.raft.membership.Removal;
import io.rialto.node.raft.server.RaftNode;
import io.rialto.node.repair.Scrubber;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.BackupMarksReply;
import io.rialto.proto.cluster.BackupMarksRequest;
import io.rialto.proto.cluster.BackupPart;
import io.rialto.proto.cluster.BackupRequest;
import io.rialto.proto.cluster.BackupTakenReply;
import io.rialto.proto.cluster.BackupTakenRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.CompareSchemasReply;
import io.rialto.proto.cluster.CompareSchemasRequest;
import io.rialto.proto.cluster.GetSchemaReply;
import io.rialto.proto.cluster.GetSchemaRequest;
import io.rialto.proto.cluster.MoveMemberReply;
import io.rialto.proto.cluster.MoveMemberRequest;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.RemoveMemberReply;
import io.rialto.proto.cluster.RemoveMemberRequest;
import io.rialto.proto.cluster.ReserveRepairReply;
import io.rialto.proto.cluster.ReserveRepairRequest;
import io.rialto.proto.cluster.RewindTimeReply;
import io.rialto.proto.cluster.RewindTimeRequest;
import io.rialto.proto.cluster.ScrubReply;
import io.rialto.proto.cluster.ScrubRequest;
import io.rialto.proto.cluster.StatusRequest;
import io.rialto.proto.cluster.TakeSnapshotReply;
import io.rialto.proto.cluster.TakeSnapshotRequest;
import io.rialto.proto.cluster.TransferLeadershipReply;
import io.rialto.proto.cluster.TransferLeadershipRequest;
import io.rialto.proto.cluster.UpgradeRowsReply;
import io.rialto.proto.cluster.UpgradeRowsRequest;
import io.rialto.proto.trading.ResultCode;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Says how this node is, and does what its operator orders. Never forwarded, and answered in every
 * state but starting and stopping; a new node that still waits counts as neither.
 */
public final class ClusterService extends ClusterGrpc.ClusterImplBase {
  private final RaftNode node;
  private final Membership membership;
  private final Bootstrap bootstrap;
  private final MovedStart movedStart;
  private final MoveCalls moves;
  private final StatusReport report;
  private final BackupCalls backups;
  private volatile Scrubber scrubber;
  private volatile Ingress ingress;
  private volatile LeaderStability stability;

  /**
   * @param waits whom this node waits for, and what to do; null while there is nothing to do
   */
  public ClusterService(
      RaftNode node,
      Membership membership,
      Transport transport,
      Bootstrap bootstrap,
      MovedStart movedStart,
      Supplier<String> waits,
      Supplier<Health> health,
      HostReader host) {
    this.node = node;
    this.membership = membership;
    this.bootstrap = bootstrap;
    this.movedStart = movedStart;
    this.moves = new MoveCalls(node, membership, transport);
    this.report = new StatusReport(node, membership, transport, movedStart, waits, health, host);
    this.backups = new BackupCalls(node.backups(), node.machine()::standing, membership);
  }

  /** To be called before the ingress starts. */
  public void serves(Ingress serving) {
    ingress = serving;
    stability = LeaderStability.watch(serving.peers(), NodeClock.SYSTEM);
    node.monitor().problems().add(serving.clockProblems()::current);
    node.monitor().problems().add(serving.archive()::problem);
    node.monitor().problems().add(this::dispute);
  }

  /** From now on, the status tells clients that wait at this node to leave. */
  public void stopping() {
    stability.stop();
    moves.close();
  }

  private Optional<Problem> dispute() {
    return node.machine().dispute().map(open -> new Problem(Problem.Cause.DISPUTED, open.reason()));
  }

  @Override
  public void status(StatusRequest request, StreamObserver<NodeStatus> replies) {
    NodeStatus status;
    try {
      status = report.whole(request.getHashAtLogIndex(), ingress, stability, backups);
    } catch (IOException | IllegalStateException e) {
      if (bootstrap.isBlank()) {
        // Others wait for this answer: without it each of them would start only after this node.
        replies.onNext(report.self().setLifeCycle("NEW").setBlank(true).build());
        replies.onCompleted();
        return;
      }
      if (movedStart.isWaiting()) {
        // An empty node takes a peer of term 0 for empty too, and might begin a new cluster.
        replies.onNext(report.self().setLifeCycle("NEW").setMoving(true).setTerm(1).build());
        replies.onCompleted();
        return;
      }
      fail(
          replies,
          Status.UNAVAILABLE,
          "node " + membership.nodeId() + " is starting or stopping",
          e);
      return;
    }
    replies.onNext(status);
    replies.onCompleted();
  }

  @Override
  public void transferLeadership(
      TransferLeadershipRequest request, StreamObserver<TransferLeadershipReply> replies) {
    String to = request.getNodeId();
    if (!to.isEmpty() && !membership.has(to)) {
      fail(
          replies,
          Status.FAILED_PRECONDITION,
          membership.hasReadReplica(to)
              ? to + " is a read replica, which cannot lead"
              : "no member " + to,
          null);
    } else if (to.equals(membership.nodeId()) || !node.machine().leadership().leading()) {
      fail(
          replies,
          Status.FAILED_PRECONDITION,
          "node " + membership.nodeId() + " has nothing to hand over",
          null);
    } else {
      Context call = Context.current();
      (to.isEmpty() ? node.leader().transferLeadership(null) : transferOnceCaughtUp(to, call))
          .whenComplete(
              (done, failure) ->
                  answer(replies, TransferLeadershipReply.getDefaultInstance(), failure));
    }
  }

  private CompletableFuture<Void> transferOnceCaughtUp(String to, Context call) {
    return ingress
        .peers()
        .successors()
        .whenCaughtUp(to, node.monitor()::appliedIndex)
        .thenCompose(
            isCaughtUp ->
                isCaughtUp && !call.isCancelled()
                    ? node.leader().transferLeadership(to)
                    : CompletableFuture.failedFuture(
                        new TimeoutException(
                            to + " is still catching up with the log, so the leader stays")));
  }

  @Override
  public void compareSchemas(
      CompareSchemasRequest request, StreamObserver<CompareSchemasReply> replies) {
    answerFromJar(replies, ingress.adapter()::compareSchemas, "the cluster stores no jar");
  }

  @Override
  public void getSchema(GetSchemaRequest request, StreamObserver<GetSchemaReply> replies) {
    answerFromJar(replies, ingress.adapter()::schema, "the state machine is trading");
  }

  /** On another thread, because a call's must not load the user's jar. */
  private <R> void answerFromJar(
      StreamObserver<R> replies, Function<StateView, Optional<R>> read, String whyNone) {
    CompletableFuture.supplyAsync(
            () -> {
              try (StateView view = node.machine().view()) {
                return read.apply(view);
              }
            })
        .whenComplete(
            (reply, failure) -> {
              if (failure == null && reply.isEmpty()) {
                fail(replies, Status.FAILED_PRECONDITION, whyNone, null);
              } else {
                answer(replies, failure == null ? reply.get() : null, failure);
              }
            });
  }

  @Override
  public void upgradeRows(UpgradeRowsRequest request, StreamObserver<UpgradeRowsReply> replies) {
    String meant = request.getConfiguredDigest();
    if (!meant.isEmpty()
        && !meant.equals(node.machine().blueprint().code().map(Code::digest).orElse(""))) {
      fail(
          replies,
          Status.FAILED_PRECONDITION,
          "the leader has another jar than the one that was compared",
          null);
      return;
    }
    node.members()
        .withoutNewcomers(term -> ingress.upgradeRows(term, request.getAcceptIncompatibleDigest()))
        .whenComplete(
            (index, failure) -> {
              if (failure == null) {
                answer(
                    replies,
                    UpgradeRowsReply.newBuilder()
                        .setRowForm(node.machine().standing().rowForm())
                        .setMachineVersion(ingress.adapter().version())
                        .setMachineDigest(node.machine().standing().codeDigest())
                        .setLogIndex(index)
                        .build(),
                    null);
              } else {
                Throwable cause =
                    failure instanceof CompletionException ? failure.getCause() : failure;
                fail(replies, Status.FAILED_PRECONDITION, cause.getMessage(), cause);
              }
            });
  }

  @Override
  public void rewindTime(RewindTimeRequest request, StreamObserver<RewindTimeReply> replies) {
    ingress
        .sequencer()
        .rewindTime()
        .whenComplete((reply, failure) -> answerOrRefuse(replies, reply, failure));
  }

  private static <T> void answerOrRefuse(StreamObserver<T> replies, T reply, Throwable failure) {
    Refusal refusal = failure == null ? null : Failures.refusal(failure);
    if (refusal != null && refusal.code() == ResultCode.INVALID_ARGUMENT) {
      fail(replies, Status.FAILED_PRECONDITION, refusal.message(), null);
    } else {
      answer(replies, reply, failure);
    }
  }

  /** The leader itself goes as soon as another one leads. */
  @Override
  public void removeMember(RemoveMemberRequest request, StreamObserver<RemoveMemberReply> replies) {
    String id = request.getNodeId();
    if (!node.machine().leadership().leading()) {
      fail(
          replies,
          Status.FAILED_PRECONDITION,
          "node " + membership.nodeId() + " does not lead",
          null);
    } else if (request.getSeenLogIndex() != 0
        && node.members().hasChangedSince(request.getSeenLogIndex())) {
      fail(replies, Status.UNAVAILABLE, "the members have changed since this request", null);
    } else if (membership.hasReadReplica(id)) {
      node.replicas()
          .remove(id)
          .whenComplete(
              (done, failure) -> answer(replies, RemoveMemberReply.getDefaultInstance(), failure));
    } else if (!membership.has(id)) {
      fail(replies, Status.FAILED_PRECONDITION, "no member " + id, null);
    } else {
      node.members()
          .checkRemoval(id, request.getForce())
          .thenAccept(
              removal ->
                  removal
                      .objection()
                      .ifPresentOrElse(
                          reason -> fail(replies, Status.FAILED_PRECONDITION, reason, null),
                          () -> remove(id, removal, replies)))
          .exceptionally(
              failure -> {
                answer(replies, null, failure);
                return null;
              });
    }
  }

  @Override
  public void moveMember(MoveMemberRequest request, StreamObserver<MoveMemberReply> replies) {
    Member target;
    try {
      var told = request.getMember();
      target =
          Member.parseReachable(
              told.getNodeId(), told.getRaftEndpoint() + "/" + told.getEndpoint());
    } catch (IllegalArgumentException e) {
      fail(replies, Status.INVALID_ARGUMENT, e.getMessage(), e);
      return;
    }
    moves
        .move(target, request.getSeenLogIndex(), ingress.sequencer())
        .whenComplete(
            (reply, failure) -> {
              if (failure != null && failure.getCause() instanceof StatusRuntimeException refusal) {
                replies.onError(refusal);
              } else {
                answer(replies, reply, failure);
              }
            });
  }

  private void remove(String id, Removal removal, StreamObserver<RemoveMemberReply> replies) {
    if (id.equals(membership.nodeId())) {
      node.leader()
          .transferLeadership(removal.heir())
          .whenComplete(
              (done, failure) ->
                  fail(
                      replies,
                      Status.UNAVAILABLE,
                      "node " + id + " hands leadership over: ask its successor",
                      failure));
    } else {
      node.members()
          .remove(removal)
          .whenComplete(
              (done, failure) -> answer(replies, RemoveMemberReply.getDefaultInstance(), failure));
    }
  }

  @Override
  public void takeSnapshot(TakeSnapshotRequest request, StreamObserver<TakeSnapshotReply> replies) {
    node.storage()
        .takeSnapshot()
        .whenComplete(
            (index, failure) ->
                answer(
                    replies,
                    failure == null
                        ? TakeSnapshotReply.newBuilder().setSnapshotLogIndex(index).build()
                        : null,
                    failure));
  }

  /** Comes once the node has started. */
  public void scrubsWith(Scrubber started) {
    scrubber = started;
  }

  @Override
  public void scrub(ScrubRequest request, StreamObserver<ScrubReply> replies) {
    startedScrubber()
        .thenCompose(Scrubber::scrubNow)
        .whenComplete((reply, failure) -> answer(replies, reply, failure));
  }

  @Override
  public void reserveRepair(
      ReserveRepairRequest request, StreamObserver<ReserveRepairReply> replies) {
    startedScrubber()
        .thenApply(started -> started.reservation().answer(request))
        .whenComplete((reply, failure) -> answer(replies, reply, failure));
  }

  private CompletableFuture<Scrubber> startedScrubber() {
    return scrubber == null
        ? CompletableFuture.failedFuture(new NotOpenException())
        : CompletableFuture.completedFuture(scrubber);
  }

  @Override
  public void backup(BackupRequest request, StreamObserver<BackupPart> replies) {
    backups.backup(request, (ServerCallStreamObserver<BackupPart>) replies);
  }

  @Override
  public void backupTaken(BackupTakenRequest request, StreamObserver<BackupTakenReply> replies) {
    backups.taken(request, replies);
  }

  @Override
  public void readBackupMarks(
      BackupMarksRequest request, StreamObserver<BackupMarksReply> replies) {
    backups.marks(replies);
  }

  /** What the engine could not do now, it may do when asked again. */
  private static <R> void answer(StreamObserver<R> replies, R reply, Throwable failure) {
    if (failure != null) {
      Throwable cause = failure.getCause() == null ? failure : failure.getCause();
      fail(replies, Status.UNAVAILABLE, cause.getMessage(), cause);
    } else {
      replies.onNext(reply);
      replies.onCompleted();
    }
  }

  private static void fail(
      StreamObserver<?> replies, Status status, String description, Throwable cause) {
    replies.onError(status.withDescription(description).withCause(cause).asRuntimeException());
  }
}
