package io.rialto.node.cluster.peers;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.rialto.node.access.Hashing;
import io.rialto.node.clock.NodeClock;
import io.rialto.node.ingress.call.Failures;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.raft.LeaderLoss;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.raft.jars.TakeoverGate;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.Sequencer;
import io.rialto.node.statemachine.TargetFormat;
import io.rialto.proto.cluster.BarrierReply;
import io.rialto.proto.cluster.BarrierRequest;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.ClockRequest;
import io.rialto.proto.cluster.HashReportReply;
import io.rialto.proto.cluster.HashReportRequest;
import io.rialto.proto.cluster.JarBytes;
import io.rialto.proto.cluster.JarReport;
import io.rialto.proto.cluster.JarReportRequest;
import io.rialto.proto.cluster.JarTakeover;
import io.rialto.proto.cluster.LeaderLossReply;
import io.rialto.proto.cluster.LeaderLossRequest;
import io.rialto.proto.cluster.PasswordHash;
import io.rialto.proto.cluster.PasswordRequest;
import io.rialto.proto.cluster.PeersGrpc;
import io.rialto.proto.log.HashReport;
import java.io.IOException;
import java.util.Optional;

/**
 * Takes what other nodes report and say of the leader, tells them the time and its progress, and
 * hashes passwords for them.
 */
public final class PeerService extends PeersGrpc.PeersImplBase {
  private static final int HASH_BYTES = 32;

  private final ReplicatedMachine machine;
  private final Sequencer sequencer;
  private final Leaders leaders;
  private final NodeClock clock;
  private final Hashing hashing;
  private volatile long appliedIndex;

  public PeerService(
      ReplicatedMachine machine,
      Sequencer sequencer,
      Leaders leaders,
      NodeClock clock,
      Hashing hashing) {
    this.machine = machine;
    this.sequencer = sequencer;
    this.leaders = leaders;
    this.clock = clock;
    this.hashing = hashing;
    machine.onApplied(result -> appliedIndex = result.index());
  }

  @Override
  public void reportHash(HashReportRequest request, StreamObserver<HashReportReply> replies) {
    if (request.getHash().size() != HASH_BYTES) {
      replies.onError(
          Status.INVALID_ARGUMENT.withDescription("a hash has 32 bytes").asRuntimeException());
      return;
    }
    // It goes into the log as it is.
    if (!leaders.isMember(request.getNodeId())) {
      replies.onError(
          Status.INVALID_ARGUMENT
              .withDescription("a hash is reported by a member of the cluster")
              .asRuntimeException());
      return;
    }
    sequencer.report(
        HashReport.newBuilder()
            .setNodeId(request.getNodeId())
            .setLogIndex(request.getLogIndex())
            .setHash(request.getHash())
            .build());
    replies.onNext(HashReportReply.getDefaultInstance());
    replies.onCompleted();
  }

  @Override
  public void loseLeader(LeaderLossRequest request, StreamObserver<LeaderLossReply> replies) {
    machine.leaderLostBy(
        new LeaderLoss(
            request.getNodeId(),
            request.getLeaderId(),
            request.getTerm(),
            request.getLastTerm(),
            request.getLastLogIndex(),
            request.getAppliedLogIndex()));
    replies.onNext(LeaderLossReply.getDefaultInstance());
    replies.onCompleted();
  }

  @Override
  public void readClock(ClockRequest request, StreamObserver<ClockReading> replies) {
    replies.onNext(
        ClockReading.newBuilder()
            .setTimeMillis(clock.millis())
            .setAppliedLogIndex(appliedIndex)
            .setFitness(machine.fitness())
            .setNewestRowForm(TargetFormat.of(0))
            .setFormatRevision(Rows.REVISION)
            .setNewestMachineVersion(machine.blueprint().mark().version())
            .setConfiguredDigest(machine.blueprint().code().map(Code::digest).orElse(""))
            .build());
    replies.onCompleted();
  }

  @Override
  public void barrier(BarrierRequest request, StreamObserver<BarrierReply> replies) {
    sequencer
        .barrier()
        .thenApply(applied -> machine.standing())
        .whenComplete(
            (now, failure) -> {
              if (failure == null) {
                replies.onNext(
                    BarrierReply.newBuilder()
                        .setLogIndex(now.applied().index())
                        .setClusterLife(now.clusterLife())
                        .build());
                replies.onCompleted();
              } else {
                replies.onError(
                    Status.UNAVAILABLE
                        .withDescription(leaders.nodeId() + " does not lead")
                        .asException());
              }
            });
  }

  @Override
  public void reportJar(JarReportRequest request, StreamObserver<JarReport> replies) {
    Optional<TakeoverGate> gate = machine.takeoverGate();
    if (gate.isEmpty()) {
      replies.onError(Status.FAILED_PRECONDITION.withDescription("there is no jar").asException());
      return;
    }
    replies.onNext(gate.get().report());
    replies.onCompleted();
  }

  @Override
  public void fetchTakeover(JarTakeover request, StreamObserver<JarBytes> replies) {
    ByteString jar;
    try {
      jar =
          UnsafeByteOperations.unsafeWrap(
              machine
                  .takeoverGate()
                  .flatMap(gate -> gate.takeovers().at(request.getLogIndex()))
                  .orElseThrow(() -> new IOException("no jar took over at that entry"))
                  .read()
                  .bytes());
    } catch (IOException e) {
      replies.onError(Status.NOT_FOUND.withDescription(e.getMessage()).asException());
      return;
    }
    JarParts.send(jar, (ServerCallStreamObserver<JarBytes>) replies);
  }

  @Override
  public void hashPassword(PasswordRequest request, StreamObserver<PasswordHash> replies) {
    hashing
        .hash(request.getPassword(), request.getSalt().toByteArray())
        .whenComplete(
            (hash, failure) -> {
              if (failure == null) {
                replies.onNext(
                    PasswordHash.newBuilder().setHash(ByteString.copyFrom(hash)).build());
                replies.onCompleted();
              } else {
                replies.onError(Failures.status(failure).asException());
              }
            });
  }
}
