package io.rialto.client.sdk;

import io.rialto.proto.cluster.ClusterGrpc;
import io.rialto.proto.cluster.Member;
import io.rialto.proto.cluster.NodeStatus;
import io.rialto.proto.cluster.StatusRequest;
import java.util.List;

/**
 * Learns now and then who the cluster's members are: a client outlives all nodes that it was told
 * of when it began. Loop thread only.
 */
final class MemberWatch {

  private final Wires wires;
  private int turn;

  MemberWatch(Wires wires) {
    this.wires = wires;
  }

  void start() {
    wires.loop().after(ClientLimits.MEMBERS_ASKED_MILLIS, this::look);
  }

  private void look() {
    if (wires.isClosed()) {
      return;
    }
    UnaryCall.start(
        wires.channels().to(wires.ring().after(turn)),
        ClusterGrpc.getStatusMethod(),
        StatusRequest.getDefaultInstance(),
        wires.deadlineAfter(wires.pace().probe()),
        answer -> wires.loop().guarded(() -> heard(answer.reply())).run());
  }

  private void heard(NodeStatus status) {
    if (status == null) {
      turn++;
    } else {
      turn = 0;
      List<String> members = status.getMembersList().stream().map(Member::getEndpoint).toList();
      if (!members.isEmpty()) {
        wires.ring().learn(members);
      }
    }
    start();
  }
}
