package io.rialto.node.cluster.bootstrap;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.rialto.node.directory.Floor;
import io.rialto.node.directory.Incarnation;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.member.OwnCluster;
import io.rialto.proto.cluster.BarrierRequest;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.MembershipGrpc;
import io.rialto.proto.cluster.NodeFloor;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.PeersGrpc;
import io.rialto.proto.cluster.Role;
import io.rialto.proto.cluster.StatusRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An entry that these voters have committed while this node's Ratis was not running. Every log that
 * reaches it holds all that this node ever acknowledged.
 *
 * @param term 0 in what version 0.2.0 has stored
 */
public record Barrier(long term, long logIndex, long incarnation, List<Member> voters) {
  private static final Logger LOG = LoggerFactory.getLogger(Barrier.class);

  public Floor floor() {
    return Floor.at(term, logIndex);
  }

  /**
   * Makes the cluster that has committed it the node's own, unless the node knows that already: a
   * stored barrier has no checksum for it.
   */
  public void adopt(OwnCluster cluster) throws IOException {
    long known = cluster.incarnation();
    cluster.adopt(new Incarnation(known == 0 ? incarnation : known, logIndex));
  }

  /**
   * Has a leader commit one. None of these calls names an entry's term, but a node that leads the
   * same term before and after has written the entry in that term. Blocks.
   *
   * @return empty if that node does not lead this cluster, or commits nothing
   */
  public static Optional<Barrier> commit(Channel leader, OwnCluster cluster) {
    try {
      NodeStatus before = status(leader);
      if (!leads(before, cluster)) {
        return Optional.empty();
      }
      PeersGrpc.newBlockingStub(leader)
          .withDeadlineAfter(BootstrapLimits.REPAIR_CALL_MILLIS_MAX, TimeUnit.MILLISECONDS)
          .barrier(BarrierRequest.getDefaultInstance());
      NodeStatus after = status(leader);
      return leads(after, cluster) && after.getTerm() == before.getTerm()
          ? Optional.of(
              new Barrier(
                  after.getTerm(),
                  after.getCommitLogIndex(),
                  after.getClusterLife(),
                  after.getMembersList().stream().map(JoinRecord::member).toList()))
          : Optional.empty();
    } catch (StatusRuntimeException e) {
      LOG.debug("the leader committed no barrier", e);
      return Optional.empty();
    }
  }

  /**
   * Tells the leader that has committed this barrier that it is this node's floor. A second barrier
   * then takes that to a quorum, so every later leader knows it. Blocks.
   *
   * @return false if the node needs a new barrier
   */
  public boolean announce(Channel leader, Membership node) {
    if (node.isReadReplica()) {
      return true;
    }
    try {
      MembershipGrpc.newBlockingStub(leader)
          .withDeadlineAfter(BootstrapLimits.REPAIR_CALL_MILLIS_MAX, TimeUnit.MILLISECONDS)
          .announceFloor(
              NodeFloor.newBuilder()
                  .setNodeId(node.nodeId())
                  .setRaftEndpoint(node.self().raft().toString())
                  .setTerm(term)
                  .setLogIndex(logIndex)
                  .build());
    } catch (StatusRuntimeException e) {
      LOG.debug("the leader has not stored the floor", e);
      return false;
    }
    return commit(leader, node.cluster()).filter(second -> second.term == term).isPresent();
  }

  private static boolean leads(NodeStatus status, OwnCluster cluster) {
    return cluster.includes(status) && status.getRole() == Role.LEADER;
  }

  private static NodeStatus status(Channel node) {
    return ClusterGrpc.newBlockingStub(node)
        .withDeadlineAfter(BootstrapLimits.REPAIR_CALL_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .status(StatusRequest.getDefaultInstance());
  }
}
