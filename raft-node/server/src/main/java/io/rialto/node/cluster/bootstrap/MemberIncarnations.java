package io.rialto.node.cluster.bootstrap;

import io.rialto.node.member.OwnCluster;
import io.rialto.node.process.Advice;
import io.rialto.proto.cluster.Incarnations;
import io.rialto.proto.cluster.NodeStatus;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides which cluster an empty node joins, which has no data to tell it. If the other members
 * disagree, a majority of them decides.
 *
 * @param told the incarnations of the members that have answered and know theirs, by id
 * @param asked how many other members there are
 */
record MemberIncarnations(Map<String, Long> told, int asked) {

  static MemberIncarnations of(Map<String, Optional<NodeStatus>> statuses, OwnCluster cluster) {
    Map<String, Long> told = new TreeMap<>();
    statuses.forEach(
        (id, status) ->
            status
                .filter(answer -> PeerClient.isFrom(answer, cluster, id))
                .map(Incarnations::of)
                .filter(incarnation -> incarnation != 0)
                .ifPresent(incarnation -> told.put(id, incarnation)));
    return new MemberIncarnations(told, statuses.size());
  }

  /** 0 if nobody knows, or no majority decides. */
  long chosen() {
    int needed = Math.min(told.size(), asked / 2 + 1);
    return told.values().stream()
        .filter(incarnation -> Collections.frequency(told.values(), incarnation) >= needed)
        .findAny()
        .orElse(0L);
  }

  boolean isStranger(String id) {
    return Incarnations.differ(told.getOrDefault(id, 0L), chosen());
  }

  /** Why the node joins none of them. */
  Optional<String> objection() {
    return told.isEmpty() || chosen() != 0
        ? Optional.empty()
        : Optional.of(
            "this node is empty, and waits because some members have the data of another cluster: "
                + OwnCluster.list(told)
                + ". "
                + Advice.WRONG_VOLUME);
  }
}
