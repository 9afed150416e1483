package io.rialto.node.cluster.peers;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Code;
import io.rialto.node.machine.chassis.MachineMark;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.statemachine.HostedMachine;
import io.rialto.node.statemachine.TargetFormat;
import io.rialto.proto.cluster.ClockReading;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the voters and read replicas that could not follow an upgrade to this node's storage format
 * and jar. Thread-safe.
 */
public final class UpgradeCheck {
  private final Peers peers;
  private final ReplicatedMachine machine;

  public UpgradeCheck(Peers peers) {
    this.peers = peers;
    this.machine = peers.machine();
  }

  /** One sentence for each such node. */
  public CompletableFuture<List<String>> objections() {
    List<String> members = new ArrayList<>(peers.leaders().others());
    List<String> heard = new ArrayList<>(members);
    heard.removeAll(peers.clocks().unheard());
    machine.readReplicas().forEach(replica -> members.add(replica.id()));
    return MemberReadings.ask(peers, heard)
        .thenApply(
            answers ->
                members.stream().flatMap(id -> objection(id, answers.get(id)).stream()).toList());
  }

  private Optional<String> objection(String node, ClockReading reading) {
    return (reading == null ? Optional.of("does not answer") : lack(reading))
        .map(what -> node + " " + what);
  }

  private Optional<String> lack(ClockReading reading) {
    HostedMachine blueprint = machine.blueprint();
    MachineMark own = blueprint.mark();
    String digest = blueprint.code().map(Code::digest).orElse("");
    int version = reading.getNewestMachineVersion();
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
