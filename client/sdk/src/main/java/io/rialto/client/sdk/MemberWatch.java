package io.rialto.client.sdk;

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
  private int turn;

  MemberWatch(Wires wires) {
    this.wires = wires;
  }

  void start() {
    wires.loop().after(ClientLimits.MEMBERS_ASKED_MILLIS, this::look);
  }

  private void look() {
    wires.routes().askStatus(wires.ring().after(turn), this::heard);
  }

  private void heard(NodeStatus status) {
    if (status == null) {
      turn++;
    } else {
      turn = 0;
      if (status.getMembersCount() > 0) {
        learn(status);
      }
    }
    start();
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
