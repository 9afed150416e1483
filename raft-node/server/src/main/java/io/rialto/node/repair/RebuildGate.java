package io.rialto.node.repair;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.rialto.node.cluster.bootstrap.Barrier;
import io.rialto.node.cluster.bootstrap.BootstrapLimits;
import io.rialto.node.cluster.bootstrap.JoinRecord;
import io.rialto.node.cluster.bootstrap.PeerClient;
import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.ReserveRepairReply;
import io.rialto.proto.cluster.ReserveRepairRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the other voters whether this node may give up its data. It needs the {@link
 * RepairReservation} of a quorum; two quorums overlap, so two nodes never pass at once. For one
 * thread; the calls block.
 */
final class RebuildGate {
  private static final Logger LOG = LoggerFactory.getLogger(RebuildGate.class);

  private final Membership membership;
  private final PeerClient peers;
  private final Map<String, Member> known = new TreeMap<>();

  /**
   * Why the gate is closed.
   *
   * @param isPassing whether the others are at work on something after which it opens
   */
  record Objection(String reason, boolean isPassing) {}

  RebuildGate(Membership membership, Transport transport) {
    this.membership = membership;
    this.peers = new PeerClient(transport);
  }

  /** Adds voters that the command line may not name. */
  void meet(List<Member> voters) {
    for (Member voter : voters) {
      if (!voter.id().equals(membership.nodeId())) {
        known.putIfAbsent(voter.id(), voter);
        membership.meet(voter);
      }
    }
  }

  /** False if the cluster has too few voters ever to have a quorum without this one. */
  boolean canOpen() {
    meet(membership.others());
    return known.size() >= (membership.isReadReplica() ? 1 : 2);
  }

  /** Asks once, and takes or renews the reservations. Empty if the gate is open. */
  Optional<Objection> objection() {
    if (!canOpen()) {
      return Optional.of(
          new Objection("a rebuild needs a cluster of at least three voters", false));
    }
    RebuildRule rule = survey();
    return rule.objection()
        .map(reason -> reason + membership.cluster().strangers().map("; "::concat).orElse(""))
        .map(reason -> new Objection(reason, false))
        .or(() -> rule.otherRepair().map(RebuildGate::waitingFor))
        .or(() -> reserve(rule.sources()));
  }

  private static Objection waitingFor(String other) {
    return new Objection(other + " is being repaired first", true);
  }

  /**
   * In order of id, and no further than the first refusal, so that two nodes cannot block each
   * other.
   */
  private Optional<Objection> reserve(List<String> sources) {
    List<String> unverified = new ArrayList<>();
    for (String source : sources) {
      try {
        ReserveRepairReply reply = calls(source).reserveRepair(request().build());
        if (!reply.getReservedFor().equals(membership.nodeId())) {
          return Optional.of(waitingFor(reply.getReservedFor()));
        }
        if (!reply.getVerified()) {
          unverified.add(source);
        }
      } catch (StatusRuntimeException e) {
        return Optional.of(
            new Objection(source + " cannot verify its files: " + e.getMessage(), false));
      }
    }
    return unverified.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Objection("waiting for the scrub of " + String.join(" and ", unverified), true));
  }

  /**
   * Has the leader commit an entry, if the gate is open; only while Ratis is not running. The
   * node's data may count as an older copy from then on, even if this fails.
   */
  Optional<Barrier> commitBarrier() {
    RebuildRule rule = survey();
    return rule.objection().isEmpty() && rule.otherRepair().isEmpty()
        ? commitBarrier(rule)
        : Optional.empty();
  }

  /** The same for a node that has passed the gate before. */
  Optional<Barrier> commitAnotherBarrier() {
    meet(membership.others());
    return commitBarrier(survey());
  }

  private Optional<Barrier> commitBarrier(RebuildRule rule) {
    return rule.leader()
        .map(leader -> channel(leader.getNodeId()))
        .flatMap(
            leader ->
                Barrier.commit(leader, membership.cluster())
                    .filter(barrier -> barrier.announce(leader, membership)));
  }

  /** Lets the next node begin, and closes the connections. */
  void release() {
    meet(membership.others());
    for (String voter : membership.otherIds()) {
      try {
        calls(voter).reserveRepair(request().setRelease(true).build());
      } catch (StatusRuntimeException e) {
        LOG.debug("the reservation of {} expires by itself", voter, e);
      }
    }
    peers.disconnect();
  }

  void close() {
    peers.disconnect();
  }

  private RebuildRule survey() {
    List<NodeStatus> statuses = new ArrayList<>();
    for (String id : List.copyOf(known.keySet())) {
      Optional<NodeStatus> status =
          PeerClient.status(id, channel(id), BootstrapLimits.REPAIR_CALL_MILLIS_MAX);
      if (status.isPresent() && PeerClient.isFrom(status.get(), membership.cluster(), id)) {
        statuses.add(status.get());
        meet(voters(status.get()));
        learnMoves(status.get());
      }
    }
    return new RebuildRule(membership.nodeId(), statuses);
  }

  private void learnMoves(NodeStatus status) {
    try {
      membership.moves().learn(status.getMovesList());
    } catch (IOException e) {
      LOG.warn("the members' addresses cannot be stored", e);
    }
  }

  private static List<Member> voters(NodeStatus status) {
    return status.getMembersList().stream().map(JoinRecord::member).toList();
  }

  private ReserveRepairRequest.Builder request() {
    return ReserveRepairRequest.newBuilder().setNodeId(membership.nodeId());
  }

  private ClusterGrpc.ClusterBlockingStub calls(String id) {
    return ClusterGrpc.newBlockingStub(channel(id))
        .withDeadlineAfter(BootstrapLimits.REPAIR_CALL_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }

  private ManagedChannel channel(String id) {
    ManagedChannel channel = peers.channel(membership.locate(known.get(id)));
    channel.resetConnectBackoff();
    return channel;
  }
}
