package io.rialto.node.cluster.peers;

import io.rialto.node.clock.NodeClock;
import io.rialto.node.raft.ReplicatedMachine;

/** The real {@link LeaderStability} for a simulated node, which forwards no call to its leader. */
public final class StabilityWithoutPeers {
  private StabilityWithoutPeers() {}

  public static LeaderStability watch(String nodeId, ReplicatedMachine machine, NodeClock clock) {
    LeaderStability stability = new LeaderStability(nodeId, leader -> Long.MAX_VALUE, clock);
    machine.onLeadershipChange(stability::leadershipChanged);
    machine.onApplied(entry -> stability.applied());
    return stability;
  }
}
