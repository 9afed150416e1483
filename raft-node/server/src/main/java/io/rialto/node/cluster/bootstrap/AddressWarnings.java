package io.rialto.node.cluster.bootstrap;

import io.rialto.node.member.Member;
import io.rialto.node.member.Membership;
import io.rialto.proto.cluster.NodeStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the members that another node has at other addresses than this one. Both may work, as
 * behind NAT, so a difference stops nothing. For one thread.
 */
final class AddressWarnings {
  private final Membership membership;
  private final Map<String, List<String>> latest = new HashMap<>();

  AddressWarnings(Membership membership) {
    this.membership = membership;
  }

  /** The differences that this peer's previous status did not show. */
  List<String> newIn(NodeStatus peer) {
    List<String> warnings = new ArrayList<>();
    for (Member member : membership.members()) {
      String own = member.raft() + "/" + member.service();
      peer.getMembersList().stream()
          .filter(told -> told.getNodeId().equals(member.id()))
          .map(told -> told.getRaftEndpoint() + "/" + told.getEndpoint())
          .filter(theirs -> !theirs.equals(own))
          .map(
              theirs ->
                  "addresses differ: %s has %s at %s, but this node has it at %s. %s"
                      .formatted(peer.getNodeId(), member.id(), theirs, own, advice(member)))
          .forEach(warnings::add);
    }
    List<String> before =
        Objects.requireNonNullElse(latest.put(peer.getNodeId(), warnings), List.of());
    return warnings.stream().filter(warning -> !before.contains(warning)).toList();
  }

  private String advice(Member member) {
    return member.id().equals(membership.nodeId())
        ? "Unless both lead here, correct --members, or stop this node if another "
            + member.id()
            + " runs there"
        : "Unless both lead to " + member.id() + ", correct --members";
  }
}
