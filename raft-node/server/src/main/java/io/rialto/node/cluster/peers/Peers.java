package io.rialto.node.cluster.peers;

import io.rialto.node.machine.chassis.Chassis;
import io.rialto.node.machine.chassis.Standing;
import io.rialto.node.options.IngressOptions;
import io.rialto.node.raft.ReplicatedMachine;
import io.rialto.node.sequencer.Leaders;
import io.rialto.node.sequencer.Refusal;
import io.rialto.node.sequencer.RefusedException;
import io.rialto.node.sequencer.Sequencer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The other nodes, as this one reaches them through their public ports. */
public record Peers(
    ReplicatedMachine machine, Leaders leaders, NodeConnections connections, ClockWatch clocks) {
  public static Peers of(ReplicatedMachine machine, IngressOptions options, Executor callThreads) {
    Leaders leaders = new Leaders(machine, options.nodeId(), options.endpoints());
    NodeConnections connections = new NodeConnections(leaders, callThreads, options.transport());
    return new Peers(
        machine, leaders, connections, new ClockWatch(leaders, connections, options.clock()));
  }

  /** From now on they hear of this node's hashes, of a lost leader and of jar takeovers. */
  public void keepInformed(Sequencer sequencer) {
    machine.onApplied(new HashReporter(machine, sequencer, leaders, connections)::applied);
    machine.onLeaderLost(new LossTeller(leaders, connections)::tell);
    machine
        .takeoverGate()
        .ifPresent(jars -> jars.connect(new JarCalls(jars.clusterId(), connections)));
  }

  /** Who could lead after this node. */
  public Successors successors() {
    return new Successors(connections);
  }

  /** Fails with {@link RefusedException} unless every node could follow an upgrade. */
  public CompletableFuture<Void> checkUpgrade(String acceptedDigest) {
    // The last answer arrives on a connection's thread, which must not load the user's jar.
    return new UpgradeCheck(this)
        .objections()
        .thenComposeAsync(found -> refuseIfAny(found, acceptedDigest));
  }

  private CompletableFuture<Void> refuseIfAny(List<String> objections, String acceptedDigest) {
    List<String> lacking = new ArrayList<>(objections);
    Standing state = machine.standing();
    machine.blueprint().whyUnfitFor(state.machine(), Chassis.NEWEST_FORM).ifPresent(lacking::add);
    // Version 0: the cluster's first jar is still on its way, and no rule has written rows.
    if (lacking.isEmpty() && state.machine().version() > 0) {
      machine.blueprint().whyIncompatible(acceptedDigest).ifPresent(lacking::add);
    }
    return lacking.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(
            new RefusedException(Refusal.unavailable(String.join(", ", lacking))));
  }
}
