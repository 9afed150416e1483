package io.rialto.client.sdk;

import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Learns now and then who the cluster's members are: a client outlives all nodes that it was told
 * of when it began. A member takes turns only once it has answered. Loop thread only.
 */
final class MemberWatch {

  private final Wires wires;
  private final Set<String> reached = new HashSet<>();
  private List<String> members = List.of();
  private final boolean wantsReplicas;
  private int turn;

  /** The latest status that was believed and had an incarnation; null before the first. */
  private NodeStatus known;

  /** The looks since a node of that cluster was ready. */
  private long looksUnserved;

  MemberWatch(Wires wires, boolean wantsReplicas) {
    this.wantsReplicas = wantsReplicas;
    this.wires = wires;
  }

  void start() {
    if (wantsReplicas) {
      wires.loop().execute(this::look);
    } else {
      lookLater();
    }
  }

  private void lookLater() {
    wires.loop().after(ClientLimits.MEMBERS_ASKED_MILLIS, this::look);
  }

  private void look() {
    wires.routes().askStatus(wires.ring().after(turn), this::heard);
  }

  private void heard(NodeStatus status) {
    looksUnserved++;
    if (status == null || !isBelieved(status)) {
      turn++;
    } else {
      turn = 0;
      wires.requestRetention().heard(status);
      known = Incarnations.of(status) == 0 ? known : status;
      looksUnserved = status.getReady() ? 0 : looksUnserved;
      if (status.getMembersCount() > 0) {
        learn(status);
        if (wantsReplicas) {
          learnReplicas(status);
        }
      }
    }
    lookLater();
  }

  /**
   * A node on another cluster's volume names that cluster's members, and says that it waits.
   * Another cluster counts only if it serves and the known one does not, as after a restore.
   */
  private boolean isBelieved(NodeStatus status) {
    if (known == null) {
      return status.getReady() || status.getWaits().isEmpty();
    }
    return Incarnations.isSameCluster(known, status)
        || (status.getReady() && looksUnserved > wires.ring().size());
  }

  /**
   * A replica counts only while it says itself that it is ready, and of this cluster incarnation.
   */
  private void learnReplicas(NodeStatus own) {
    List<String> replicas =
        own.getReadReplicasList().stream()
            .map(Member::getEndpoint)
            .filter(Channels::isAddress)
            .toList();
    wires.ring().keepReplicas(replicas);
    for (String replica : replicas) {
      wires
          .routes()
          .askStatus(replica, found -> wires.ring().replicaIs(replica, serves(own, found)));
    }
  }

  private static boolean serves(NodeStatus own, NodeStatus replica) {
    return replica != null
        && replica.getReady()
        && replica.getClusterId().equals(own.getClusterId())
        && replica.getClusterLife() == own.getClusterLife();
  }

  private void learn(NodeStatus status) {
    members =
        status.getMembersList().stream()
            .map(Member::getEndpoint)
            .filter(Channels::isAddress)
            .toList();
    reached.retainAll(members);
    for (String member : members) {
      if (wires.ring().isVerified(member)) {
        reached.add(member);
      } else {
        wires.routes().verify(status, member, () -> reach(member));
      }
    }
    tellRing();
  }

  private void reach(String member) {
    reached.add(member);
    tellRing();
  }

  private void tellRing() {
    wires.ring().learn(members.stream().filter(reached::contains).toList());
  }
}
