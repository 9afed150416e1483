package io.rialto.node.raft.membership;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.raft.Configuration;
import io.rialto.node.raft.EngineOrders;
import io.rialto.node.raft.RaftLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds and removes read replicas, on the leader. No quorum counts them, so a change neither waits
 * for the replica nor checks who is up. Thread-safe.
 *
 * <p>The leader sends a replica every entry, or a snapshot if it lags too far, and does not slow
 * down for it. When a fixed jar takes over, the voters decide without the replicas, which follow.
 */
public final class ReplicaChanges {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaChanges.class);

  private final RaftServer server;
  private final RaftGroupId group;
  private final EngineOrders orders;
  private final Membership membership;
  private final MemberChanges members;

  public ReplicaChanges(
      RaftServer server,
      RaftGroupId group,
      EngineOrders orders,
      Membership membership,
      MemberChanges members) {
    this.server = server;
    this.group = group;
    this.orders = orders;
    this.membership = membership;
    this.members = members;
  }

  /**
   * Adds a replica, unless it is one already.
   *
   * @param trial comes first; if it fails, nothing changes
   * @return the log index of a committed configuration that has it; fails if this node does not
   *     lead, or if another change or an upgrade is in flight
   */
  public CompletableFuture<Long> add(Member replica, Supplier<CompletableFuture<Void>> trial) {
    return members.withoutUpgrades(term -> admit(term, replica, trial));
  }

  private CompletableFuture<Long> admit(
      long term, Member replica, Supplier<CompletableFuture<Void>> trial) {
    try {
      RaftConfiguration now = committed();
      members.requireOwnId(replica, now);
      RaftPeer peer = Configuration.readReplica(replica);
      List<RaftPeer> replicas = new ArrayList<>(Configuration.readReplicas(now));
      if (replicas.contains(peer)) {
        return CompletableFuture.completedFuture(now.getLogEntryIndex());
      }
      MemberChanges.requireNoListener(now);
      if (now.getCurrentPeers().contains(peer)) {
        throw new IOException(replica.id() + " is a voter");
      }
      if (replicas.size() >= RaftLimits.READ_REPLICAS_MAX) {
        throw new IOException(
            "a cluster has at most " + RaftLimits.READ_REPLICAS_MAX + " read replicas");
      }
      replicas.add(peer);
      return trial
          .get()
          .thenCompose(passed -> members.claimId(replica))
          .thenCompose(own -> orders.changeInTerm(term, now, now.getCurrentPeers(), replicas))
          .thenRun(() -> LOG.info("{} is a read replica now", replica.id()))
          .thenCompose(added -> admit(term, replica, trial));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Whether a replica that the configuration at a log index had has been removed since.
   *
   * @throws IOException if this node cannot tell, as a deposed leader cannot
   */
  public boolean wasRemoved(Member replica, long admittedIndex) throws IOException {
    RaftConfiguration now = committed();
    if (now.getLogEntryIndex() < admittedIndex) {
      throw new IOException(membership.nodeId() + " has an outdated configuration");
    }
    return !Configuration.readReplicas(now).contains(Configuration.readReplica(replica));
  }

  /**
   * Completes when the removal is committed; fails if this node does not lead, or if another change
   * is in flight.
   */
  public CompletableFuture<Void> remove(String id) {
    try {
      RaftConfiguration now = committed();
      List<RaftPeer> left =
          now.getCurrentPeers(RaftPeerRole.LISTENER).stream()
              .filter(peer -> !peer.getId().toString().equals(id))
              .toList();
      return orders.change(now, now.getCurrentPeers(), left);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private RaftConfiguration committed() throws IOException {
    RaftServer.Division division = server.getDivision(group);
    RaftConfiguration now = division.getRaftConf();
    if (!now.getPreviousPeers().isEmpty()
        || now.getLogEntryIndex() > division.getRaftLog().getLastCommittedIndex()) {
      throw new IOException("a membership change is in flight");
    }
    return now;
  }
}
