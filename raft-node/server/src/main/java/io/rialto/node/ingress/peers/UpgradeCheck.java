package io.rialto.node.ingress.peers;

import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.rialto.node.hosting.HostedMachine;
import io.rialto.node.hosting.TargetFormat;
import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.machine.chassis.Rows;
import io.rialto.node.ops.Limits;
import io.rialto.node.ops.Member;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.Leaders;
import io.rialto.proto.cluster.ClockReading;
import io.rialto.proto.cluster.ClockRequest;
import io.rialto.proto.cluster.PeersGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds the voters and read replicas that could not follow an upgrade to this node's storage format
 * and jar. Thread-safe.
 */
public final class UpgradeCheck {
  private final ReplicatedMachine machine;
  private final Leaders leaders;
  private final ClockWatch voters;
  private final NodeConnections connections;

  public UpgradeCheck(
      ReplicatedMachine machine, Leaders leaders, ClockWatch voters, NodeConnections connections) {
    this.machine = machine;
    this.leaders = leaders;
    this.voters = voters;
    this.connections = connections;
  }

  /**
   * One sentence for each such node. Each is asked now, because it may have been stopped or rolled
   * back since its last regular reading. Replicas have none: those would pace the leader by the
   * replica, and count its clock.
   */
  public CompletableFuture<List<String>> objections() {
    List<CompletableFuture<Optional<String>>> asked = new ArrayList<>();
    List<String> unheard = voters.unheard();
    for (String voter : leaders.others()) {
      asked.add(
          unheard.contains(voter)
              ? CompletableFuture.completedFuture(objection(voter, Optional.empty()))
              : ask(voter, connections.peer(voter)));
    }
    for (Member replica : machine.readReplicas()) {
      asked.add(ask(replica.id(), connections.peerAt(replica.service().toString())));
    }
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApply(all -> asked.stream().flatMap(one -> one.join().stream()).toList());
  }

  private CompletableFuture<Optional<String>> ask(String node, ManagedChannel channel) {
    CompletableFuture<Optional<ClockReading>> answer = new CompletableFuture<>();
    channel.resetConnectBackoff();
    PeersGrpc.newStub(channel)
        .withWaitForReady()
        .withDeadlineAfter(Limits.REPLICA_CALL_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .readClock(
            ClockRequest.getDefaultInstance(),
            new StreamObserver<>() {
              @Override
              public void onNext(ClockReading reading) {
                answer.complete(Optional.of(reading));
              }

              @Override
              public void onError(Throwable failure) {
                answer.complete(Optional.empty());
              }

              @Override
              public void onCompleted() {}
            });
    return answer.thenApply(reading -> objection(node, reading));
  }

  private Optional<String> objection(String node, Optional<ClockReading> reading) {
    return (reading.isEmpty() ? Optional.of("does not answer") : lack(reading.get()))
        .map(what -> node + " " + what);
  }

  private Optional<String> lack(ClockReading reading) {
    HostedMachine blueprint = machine.blueprint();
    MachineMark own = blueprint.mark();
    String digest = blueprint.code().map(Code::digest).orElse("");
    int version = Math.max(1, reading.getNewestMachineVersion());
    if (reading.getNewestRowForm() < Chassis.NEWEST_FORM) {
      return Optional.of(
          "has a version that does not support storage format " + Chassis.NEWEST_FORM);
    }
    int target = TargetFormat.of(0);
    if (reading.getNewestRowForm() < target && machine.standing().rowForm() < target) {
      return Optional.of(
          "cannot be raised to storage format %d: it needs this build, and %s=%d"
              .formatted(target, TargetFormat.VARIABLE, target));
    }
    if (reading.getFormatRevision() != Rows.REVISION) {
      return Optional.of(
          "has revision "
              + reading.getFormatRevision()
              + " of storage format 7, and the leader has revision "
              + Rows.REVISION);
    }
    if (version < own.version()) {
      return Optional.of("has a jar from before " + own);
    }
    if (version > own.version()) {
      return Optional.of(
          "has a jar of version %d, but the leader still has %s: restart every member with the new jar"
              .formatted(version, own));
    }
    return reading.getConfiguredDigest().equals(digest)
        ? Optional.empty()
        : Optional.of(
            "was started with jar %s, the leader with %s: restart every member with the same jar"
                .formatted(
                    Code.abbreviated(reading.getConfiguredDigest()), Code.abbreviated(digest)));
  }
}
