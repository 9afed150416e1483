package io.rialto.chaos.fault;

import io.rialto.admin.cluster.Cluster;
import io.rialto.admin.cluster.ClusterException;
import io.rialto.admin.cluster.NodeStatuses;
import io.rialto.admin.cluster.ProcessCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Settles who is hit, by a target and a seed: what the seed decides does not depend on when it is
 * asked, only on who leads then.
 */
final class MemberChoice {

  private final Cluster cluster;
  private final Target target;
  private final long seed;
  private final boolean hitsReadReplicas;

  MemberChoice(Cluster cluster, Target target, long seed) {
    this(cluster, target, seed, false);
  }

  /** {@code hitsReadReplicas} adds them to the voters that are hit. */
  MemberChoice(Cluster cluster, Target target, long seed, boolean hitsReadReplicas) {
    this.hitsReadReplicas = hitsReadReplicas;
    this.cluster = cluster;
    this.target = target;
    this.seed = seed;
  }

  List<String> members() throws ClusterException, InterruptedException {
    List<String> members = new ArrayList<>(targeted());
    if (hitsReadReplicas) {
      members.addAll(cluster.readReplicas());
    }
    return members;
  }

  private List<String> targeted() throws ClusterException, InterruptedException {
    return switch (target) {
      case LEADER -> List.of(leader());
      case FOLLOWER -> List.of(followers().get(0));
      case MINORITY -> shuffled(nodes()).subList(0, (nodes().size() - 1) / 2);
      case MAJORITY -> shuffled(nodes()).subList(0, nodes().size() / 2 + 1);
      case ALL -> nodes();
      case QUOTE_PROXY -> List.of(ProcessCluster.QUOTE_PROXY);
      case QUOTE_SOURCE -> List.of(ProcessCluster.QUOTE_SIMULATOR);
    };
  }

  private List<String> nodes() {
    return cluster.nodes();
  }

  private String leader() throws ClusterException, InterruptedException {
    try (NodeStatuses statuses = new NodeStatuses(cluster.file())) {
      return statuses
          .awaitReadyLeader(FaultLimits.LEADER_MAX)
          .orElseThrow(
              () ->
                  new ClusterException(
                      "no node has said for "
                          + FaultLimits.LEADER_MAX.toSeconds()
                          + " s that it leads"));
    }
  }

  private List<String> followers() throws ClusterException, InterruptedException {
    String leader = leader();
    return shuffled(nodes().stream().filter(id -> !id.equals(leader)).toList());
  }

  private List<String> shuffled(List<String> ids) {
    List<String> shuffled = new ArrayList<>(ids);
    Collections.shuffle(shuffled, new Random(seed));
    return shuffled;
  }
}
