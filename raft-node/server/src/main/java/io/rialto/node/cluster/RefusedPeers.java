package io.rialto.node.cluster;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.node.transport.Transport;
import io.rialto.proto.cluster.RefusedPeer;
import java.util.List;
import java.util.stream.Stream;

/** The peers that this node has refused for their certificates, for its status. */
final class RefusedPeers {
  private RefusedPeers() {}

  static List<RefusedPeer> of(Transport transport, Membership membership) {
    return transport.certificates().stream()
        .flatMap(certificates -> certificates.refusedPeers().stream())
        .map(
            refused ->
                RefusedPeer.newBuilder()
                    .setNodeId(idAt(refused.peer(), membership))
                    .setPeer(refused.peer())
                    .setReason(refused.reason())
                    .build())
        .toList();
  }

  private static String idAt(String address, Membership membership) {
    return Stream.of(membership.members(), membership.listeners(), membership.readReplicas())
        .flatMap(List::stream)
        .filter(
            node ->
                address.equals(node.raft().toString()) || address.equals(node.service().toString()))
        .map(Member::id)
        .findFirst()
        .orElse("");
  }
}
